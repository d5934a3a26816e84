//! Runs each worker, such as the log's writer, on its own thread, because workers block on the
//! disk.
//!
//! The thread sleeps until it is woken, and wake-ups during a step merge into one further step. It
//! ends when its last waker is dropped.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, Thread};

use crate::{WorkerWaker, Workers};

/// Runs workers as threads.
pub(crate) struct ThreadWorkers;

impl Workers for ThreadWorkers {
    fn run(&self, name: &str, mut step: Box<dyn FnMut() + Send>) -> WorkerWaker {
        let signal = Arc::new(WakeSignal::default());
        let seen = signal.clone();
        let thread = thread::Builder::new()
            .name(name.to_owned())
            .spawn(move || {
                loop {
                    // Read this first, so that a wake-up before the last waker's drop still runs.
                    let is_closed = seen.is_closed.load(Ordering::Acquire);
                    if seen.woken.swap(false, Ordering::AcqRel) {
                        step();
                    } else if is_closed {
                        break;
                    } else {
                        thread::park();
                    }
                }
            })
            .expect("the operating system gives a thread to each of a node's few workers")
            .thread()
            .clone();
        let last = WakerGuard { signal, thread };
        WorkerWaker(Arc::new(move || last.wake()))
    }
}

#[derive(Default)]
struct WakeSignal {
    /// Set by wakers and cleared before each step, so that several wake-ups cause one step.
    woken: AtomicBool,
    /// No waker is left.
    is_closed: AtomicBool,
}

/// Owned by the wakers' closure; its drop means that no waker is left.
struct WakerGuard {
    signal: Arc<WakeSignal>,
    thread: Thread,
}

impl WakerGuard {
    fn wake(&self) {
        if !self.signal.woken.swap(true, Ordering::AcqRel) {
            self.thread.unpark();
        }
    }
}

impl Drop for WakerGuard {
    fn drop(&mut self) {
        self.signal.is_closed.store(true, Ordering::Release);
        self.thread.unpark();
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[test]
    fn steps_run_when_woken_and_end_with_the_last_waker() {
        let (stepped, steps) = mpsc::channel();
        let waker = ThreadWorkers.run("test", Box::new(move || stepped.send(()).unwrap()));
        waker.wake();
        steps.recv().unwrap();
        let clone = waker.clone();
        drop(waker);
        clone.wake();
        steps.recv().unwrap();
        clone.wake();
        drop(clone);
        // The last wake-up is served, then the thread drops the step and with it the sender.
        steps.recv().unwrap();
        assert!(steps.recv().is_err());
    }
}

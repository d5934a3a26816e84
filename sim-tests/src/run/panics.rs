//! Captures panics inside runs instead of printing them.
//!
//! A task's panic ends its simulated host with a generic message, and only the panic hook sees the
//! original. So the hook saves the first panic of each thread, with its location.

use std::any::Any;
use std::cell::RefCell;
use std::panic::{self, PanicHookInfo};
use std::thread::LocalKey;

/// The name of the threads that runs are on.
pub(super) const THREAD: &str = "run";

type Kept = RefCell<Option<(String, String)>>;

thread_local! {
    static FIRST: Kept = const { RefCell::new(None) };
}

/// From now on panics are kept; unless `aloud`, they are printed no more.
pub fn keep(aloud: bool) {
    let print = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        let first: &'static LocalKey<Kept> = &FIRST;
        first.with_borrow_mut(|first| {
            first.get_or_insert_with(|| (location_of(info), message_of(info.payload())));
        });
        let in_a_run = std::thread::current().name() == Some(THREAD);
        if aloud || !in_a_run {
            print(info);
        }
    }));
}

/// A new run begins on this thread.
pub fn forget() {
    FIRST.set(None);
}

/// Where the first panic on this thread was, and its message.
pub fn first() -> Option<(String, String)> {
    FIRST.take()
}

/// The message of a panic.
pub(crate) fn message_of(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("without a message").to_owned()
}

fn location_of(info: &PanicHookInfo<'_>) -> String {
    info.location()
        .map_or_else(|| "nowhere".to_owned(), |place| format!("{}:{}", place.file(), place.line()))
}

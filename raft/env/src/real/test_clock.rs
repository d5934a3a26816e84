//! A wall clock with an offset, for tests with real processes.
//!
//! Tools such as faketime cannot reach a program that bypasses the C library, and a container may
//! not set the host's clock.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use raft_types::Millis;

use super::super::{Clock, Env};

/// The environment variable with the path of the file that holds the offset.
const VARIABLE: &str = "MILLRACE_TEST_CLOCK_OFFSET_FILE";
/// How long the file's value is cached.
const READ_INTERVAL: Duration = Duration::from_millis(50);

struct TestClock {
    real: Arc<dyn Clock>,
    file: PathBuf,
    read: Mutex<(Instant, i64)>,
}

impl Env {
    /// Shifts the clock by the milliseconds in a file, if the environment names one. Logs a
    /// warning, because this is only for tests.
    pub fn with_test_clock(self) -> Env {
        let Some(file) = std::env::var_os(VARIABLE).map(PathBuf::from) else {
            return self;
        };
        tracing::warn!(file = %file.display(), "{VARIABLE} is set: a test is shifting this node's clock");
        let read = Mutex::new((Instant::now(), offset(&file)));
        let real = self.clock;
        Env { clock: Arc::new(TestClock { real, file, read }), ..self }
    }
}

/// The offset in the file; 0 if it is missing or being written.
fn offset(file: &std::path::Path) -> i64 {
    let text = std::fs::read_to_string(file).unwrap_or_default();
    text.trim().parse().unwrap_or(0)
}

impl Clock for TestClock {
    fn now(&self) -> Millis {
        let mut read = self.read.lock();
        if read.0.elapsed() >= READ_INTERVAL {
            *read = (Instant::now(), offset(&self.file));
        }
        Millis(self.real.now().0.saturating_add_signed(read.1))
    }
}

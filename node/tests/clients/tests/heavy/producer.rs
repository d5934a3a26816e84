//! A program that writes records, and prints each once it is in the stream.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use harness::poll;

use super::program::Program;

const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);
/// The program may wait for readers of its own.
const FINISH_TIMEOUT: Duration = Duration::from_secs(90);

pub(super) struct Producer {
    program: Program,
    /// The last number of each key.
    last: BTreeMap<String, u64>,
}

impl Producer {
    pub(super) fn start(command: Command, directory: &Path) -> Self {
        Self { program: Program::start(command, directory, "producer"), last: BTreeMap::new() }
    }

    /// Reads what it has printed. Says how many records that are.
    fn read(&mut self) -> usize {
        let mut records = 0;
        while let Some(line) = self.program.next_line() {
            let [_, _, key, number] = line.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            self.last.insert(key.to_owned(), number.parse().unwrap());
            records += 1;
        }
        records
    }

    /// Returns once this many more records are in the stream.
    pub(super) fn progress(&mut self, records: usize) {
        self.read();
        let mut more = 0;
        let is_enough = || {
            more += self.read();
            (more >= records).then_some(())
        };
        poll::until(PROGRESS_TIMEOUT, "more records in the stream", is_enough).unwrap();
    }

    /// Has it end with success. Gives the last number of each key.
    pub(super) fn finish(mut self) -> BTreeMap<String, u64> {
        self.program.finish(FINISH_TIMEOUT);
        self.read();
        assert!(!self.last.is_empty());
        self.last
    }
}

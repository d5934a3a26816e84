//! Requests of AWS JSON and of REST with JSON: head and body as a client may send them.

#![no_main]

use libfuzzer_sys::{Corpus, fuzz_target};

fuzz_target!(|data: &[u8]| -> Corpus {
    if fuzz::request::check(data, false) { Corpus::Keep } else { Corpus::Reject }
});

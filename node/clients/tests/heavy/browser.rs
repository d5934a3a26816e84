//! A page in Chromium.

use crate::tools::{npm, passes};

#[test]
fn a_page_sends_and_receives() {
    passes(npm::script("browser.js"));
}

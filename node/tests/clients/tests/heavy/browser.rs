//! A page in Chromium.

use crate::tools::{npm, pass};

#[test]
fn a_page_sends_and_receives() {
    pass([npm::script("browser.js")]);
}

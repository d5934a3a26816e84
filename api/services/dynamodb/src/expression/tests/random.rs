//! Random expressions: whatever is sent, it is read or rejected, and what was read can be done.

use super::{condition, item, placeholders, projection};
use crate::expression::projection::project;
use crate::expression::update::UpdateExpression;

#[path = "../../../../../tests/common/test_rng.rs"]
mod test_rng;

use test_rng::TestRng;

const ROUNDS: usize = 20_000;
const WORDS: [&str; 52] = [
    "AND",
    "OR",
    "NOT",
    "BETWEEN",
    "IN",
    "SET",
    "REMOVE",
    "ADD",
    "DELETE",
    "(",
    "(",
    ")",
    ")",
    "[",
    "]",
    ",",
    ",",
    ".",
    "=",
    "=",
    "<>",
    "<",
    ">=",
    "+",
    "-",
    "0",
    "1",
    "99999999999999999999999",
    "owner",
    "counter",
    "list",
    "tags",
    "#k",
    "#m",
    "#none",
    "#",
    ":",
    ":n",
    ":one",
    ":s",
    ":set",
    ":l",
    ":m",
    "size(",
    "attribute_exists(",
    "begins_with(",
    "if_not_exists(",
    "list_append(",
    "é",
    "\u{0}",
    "'",
    "&",
];

impl TestRng {
    /// A right expression with some words replaced, or any words.
    fn text(&mut self) -> String {
        let begin = [
            "",
            "SET owner = :s , counter = counter + :one REMOVE list [ 1 ]",
            "ADD counter :n DELETE tags :set",
            "attribute_exists( #k ) AND ( counter = :n OR NOT owner IN ( :s , :n ) )",
            "counter BETWEEN :one AND :n",
            "owner , list [ 0 ] , #m . n",
        ][self.below(6)];
        let mut words: Vec<&str> = begin.split_terminator(' ').collect();
        for _ in 0..self.below(4) {
            let word = WORDS[self.below(WORDS.len())];
            let at = self.below(words.len() + 1);
            match self.below(3) {
                0 if at < words.len() => words[at] = word,
                1 if at < words.len() => drop(words.remove(at)),
                _ => words.insert(at, word),
            }
        }
        words.join([" ", ""][self.below(2)])
    }
}

#[test]
fn nothing_that_is_sent_does_harm() {
    let (mut random, item) = (TestRng(1), item());
    let mut read = [0; 3];
    for _ in 0..ROUNDS {
        let text = random.text();
        if let Ok(condition) = condition(&text) {
            condition.holds(&item);
            read[0] += 1;
        }
        if let Ok(update) = UpdateExpression::read(&text, &mut placeholders()) {
            let _ = update.apply(&item);
            read[1] += 1;
        }
        if let Ok(paths) = projection::read(&text, &mut placeholders()) {
            project(&item, &paths);
            read[2] += 1;
        }
    }
    // Enough of them say something.
    assert!(read.iter().all(|read| *read > ROUNDS / 100), "{read:?}");
}

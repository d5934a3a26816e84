//! The tokens that math expressions and search expressions share.

use super::Outcome;

/// Both parsers are recursive, so this bounds their stack.
const DEPTH_MAX: usize = 64;

pub(super) struct ExpressionScanner<'a> {
    /// The unread text. It never starts with a space.
    pub(super) rest: &'a str,
}

impl<'a> ExpressionScanner<'a> {
    pub(super) fn new(text: &'a str) -> ExpressionScanner<'a> {
        ExpressionScanner { rest: text.trim_start() }
    }

    /// Consumes `token` if it is next. A keyword does not match the start of a longer word.
    pub(super) fn eat(&mut self, token: &str) -> bool {
        let is_whole = |rest: &&str| !(token.ends_with(is_word) && rest.starts_with(is_word));
        let rest = self.rest.strip_prefix(token).filter(is_whole);
        self.rest = rest.map_or(self.rest, str::trim_start);
        rest.is_some()
    }

    pub(super) fn expect(&mut self, token: &str) -> Outcome<()> {
        self.eat(token).then_some(()).ok_or_else(|| self.unexpected())
    }

    pub(super) fn expect_end(&self) -> Outcome<()> {
        self.rest.is_empty().then_some(()).ok_or_else(|| self.unexpected())
    }

    /// Consumes one or more characters, as long as they are accepted.
    pub(super) fn take(&mut self, mut accepts: impl FnMut(char) -> bool) -> Outcome<&'a str> {
        let end = self.rest.find(|c| !accepts(c)).unwrap_or(self.rest.len());
        let (taken, rest) = self.rest.split_at(end);
        self.rest = rest.trim_start();
        (end > 0).then_some(taken).ok_or_else(|| self.unexpected())
    }

    /// Consumes a string in single or double quotes. Its backslashes are kept.
    pub(super) fn quoted(&mut self) -> Outcome<&'a str> {
        let mut chars = self.rest.char_indices();
        let Some((_, quote @ ('"' | '\''))) = chars.next() else {
            return Err(self.unexpected());
        };
        while let Some((at, char)) = chars.next() {
            if char == '\\' {
                chars.next();
            } else if char == quote {
                let inside = &self.rest[1..at];
                self.rest = self.rest[at + 1..].trim_start();
                return Ok(inside);
            }
        }
        Err("A string has no closing quote".into())
    }

    fn unexpected(&self) -> String {
        match api_wire::text::prefix(self.rest, 20) {
            "" => "Unexpected end of the expression".into(),
            rest => format!("Invalid syntax at '{rest}'"),
        }
    }
}

pub(super) fn is_word(char: char) -> bool {
    char.is_ascii_alphanumeric() || char == '_'
}

pub(super) fn deeper(depth: usize) -> Outcome<usize> {
    if depth < DEPTH_MAX {
        Ok(depth + 1)
    } else {
        Err(format!("The expression is nested more than {DEPTH_MAX} levels deep"))
    }
}

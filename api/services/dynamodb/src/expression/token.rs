//! The tokenizer for expressions.

/// The kind of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExpressionTokenKind {
    /// A keyword, a function or the name of an attribute.
    Word,
    /// A placeholder for a name, such as `#owner`.
    Name,
    /// A placeholder for a value, such as `:owner`.
    Value,
    /// A position in a list.
    Number,
    /// An operator or a bracket.
    Symbol,
    /// A character that is invalid in expressions.
    Unknown,
    /// The end of the input.
    End,
}

/// A token and its position.
#[derive(Clone, Copy, Debug)]
pub(super) struct ExpressionToken<'a> {
    pub(super) kind: ExpressionTokenKind,
    pub(super) text: &'a str,
    /// Its first byte in the expression.
    pub(super) start: usize,
}

impl ExpressionToken<'_> {
    /// Whether it is this keyword, ignoring case.
    pub(super) fn is_keyword(&self, keyword: &str) -> bool {
        self.kind == ExpressionTokenKind::Word && self.text.eq_ignore_ascii_case(keyword)
    }

    pub(super) fn is_symbol(&self, symbol: &str) -> bool {
        self.kind == ExpressionTokenKind::Symbol && self.text == symbol
    }
}

/// Longer ones first.
const SYMBOLS: [&str; 14] =
    ["<>", "<=", ">=", "<", ">", "=", "(", ")", "[", "]", ",", ".", "+", "-"];

/// All tokens, including the end marker.
pub(super) fn tokens(text: &str) -> Vec<ExpressionToken<'_>> {
    let (mut found, mut rest) = (Vec::new(), text.trim_start());
    while !rest.is_empty() {
        let (kind, len) = first(rest);
        let start = text.len() - rest.len();
        let (word, behind) = rest.split_at(len);
        found.push(ExpressionToken { kind, text: word, start });
        rest = behind.trim_start();
    }
    found.push(ExpressionToken {
        kind: ExpressionTokenKind::End,
        text: "<EOF>",
        start: text.len(),
    });
    found
}

/// The kind and the length of the first token.
fn first(text: &str) -> (ExpressionTokenKind, usize) {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let word = |text: &str| text.find(|c| !is_word(c)).unwrap_or(text.len());
    let placeholder = |kind| match word(&text[1..]) {
        0 => (ExpressionTokenKind::Unknown, 1),
        len => (kind, 1 + len),
    };
    match text.chars().next() {
        Some('#') => placeholder(ExpressionTokenKind::Name),
        Some(':') => placeholder(ExpressionTokenKind::Value),
        Some(c) if c.is_ascii_digit() => {
            let len = word(text);
            let is_number = text[..len].bytes().all(|b| b.is_ascii_digit());
            (
                if is_number { ExpressionTokenKind::Number } else { ExpressionTokenKind::Unknown },
                len,
            )
        }
        Some(c) if is_word(c) => (ExpressionTokenKind::Word, word(text)),
        Some(c) => match SYMBOLS.iter().find(|symbol| text.starts_with(**symbol)) {
            Some(symbol) => (ExpressionTokenKind::Symbol, symbol.len()),
            None => (ExpressionTokenKind::Unknown, c.len_utf8()),
        },
        None => (ExpressionTokenKind::End, 0),
    }
}

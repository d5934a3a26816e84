//! The tokenizer for expressions.

/// The kind of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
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
pub(super) struct Token<'a> {
    pub(super) kind: Kind,
    pub(super) text: &'a str,
    /// Its first byte in the expression.
    pub(super) start: usize,
}

impl Token<'_> {
    /// Whether it is this keyword, ignoring case.
    pub(super) fn is_keyword(&self, keyword: &str) -> bool {
        self.kind == Kind::Word && self.text.eq_ignore_ascii_case(keyword)
    }

    pub(super) fn is_symbol(&self, symbol: &str) -> bool {
        self.kind == Kind::Symbol && self.text == symbol
    }
}

/// Longer ones first.
const SYMBOLS: [&str; 14] =
    ["<>", "<=", ">=", "<", ">", "=", "(", ")", "[", "]", ",", ".", "+", "-"];

/// All tokens, including the end marker.
pub(super) fn tokens(text: &str) -> Vec<Token<'_>> {
    let (mut found, mut rest) = (Vec::new(), text.trim_start());
    while !rest.is_empty() {
        let (kind, len) = first(rest);
        let start = text.len() - rest.len();
        let (word, behind) = rest.split_at(len);
        found.push(Token { kind, text: word, start });
        rest = behind.trim_start();
    }
    found.push(Token { kind: Kind::End, text: "<EOF>", start: text.len() });
    found
}

/// The kind and the length of the first token.
fn first(text: &str) -> (Kind, usize) {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let word = |text: &str| text.find(|c| !is_word(c)).unwrap_or(text.len());
    let placeholder = |kind| match word(&text[1..]) {
        0 => (Kind::Unknown, 1),
        len => (kind, 1 + len),
    };
    match text.chars().next() {
        Some('#') => placeholder(Kind::Name),
        Some(':') => placeholder(Kind::Value),
        Some(c) if c.is_ascii_digit() => {
            let len = word(text);
            let is_number = text[..len].bytes().all(|b| b.is_ascii_digit());
            (if is_number { Kind::Number } else { Kind::Unknown }, len)
        }
        Some(c) if is_word(c) => (Kind::Word, word(text)),
        Some(c) => match SYMBOLS.iter().find(|symbol| text.starts_with(**symbol)) {
            Some(symbol) => (Kind::Symbol, symbol.len()),
            None => (Kind::Unknown, c.len_utf8()),
        },
        None => (Kind::End, 0),
    }
}

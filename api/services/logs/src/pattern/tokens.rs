//! Splits a filter pattern into operators, words, quoted phrases and regular expressions.

use regex::{Regex, RegexBuilder};

/// Bounds the work for each event, and the depth of parentheses.
pub(super) const TOKENS_MAX: usize = 256;
/// AWS's limit for one pattern.
pub(super) const REGEXES_MAX: usize = 2;
/// The limit on a compiled expression.
const REGEX_BYTES_MAX: usize = 64 << 10;
const OPERATORS: [&str; 11] = ["&&", "||", "!=", "<=", ">=", "=", "<", ">", "(", ")", ","];

pub(super) enum PatternToken {
    Operator(&'static str),
    Text(String),
    Regex(Regex),
}

/// The tokens that are left, last first.
pub(super) struct PatternTokens(Vec<PatternToken>);

impl PatternTokens {
    pub(super) fn of_terms(text: &str) -> Option<PatternTokens> {
        PatternTokens::split(text, &["?", "-"], "_-.:/@=")
    }

    pub(super) fn of_conditions(text: &str) -> Option<PatternTokens> {
        PatternTokens::split(text, &OPERATORS, "_-.:/@$[]*+'")
    }

    /// An unquoted word has letters, digits and `symbols`.
    fn split(text: &str, operators: &[&'static str], symbols: &str) -> Option<PatternTokens> {
        let (mut tokens, mut rest, mut regexes) = (Vec::new(), text.trim(), 0);
        while !rest.is_empty() {
            let operator = operators.iter().copied().find(|one| rest.starts_with(one));
            let (token, length) = if let Some(operator) = operator {
                (PatternToken::Operator(operator), operator.len())
            } else if rest.starts_with('"') {
                let mut strings = serde_json::Deserializer::from_str(rest).into_iter();
                (PatternToken::Text(strings.next()?.ok()?), strings.byte_offset())
            } else if let Some(after) = rest.strip_prefix('%') {
                regexes += 1;
                let (source, _) = after.split_once('%').filter(|_| regexes <= REGEXES_MAX)?;
                (PatternToken::Regex(compile(source)?), source.len() + 2)
            } else {
                let mut words = rest.split(|c: char| !c.is_alphanumeric() && !symbols.contains(c));
                let word = words.next().filter(|word| !word.is_empty())?;
                (PatternToken::Text(word.to_owned()), word.len())
            };
            tokens.push(token);
            rest = rest[length..].trim_start();
        }
        tokens.reverse();
        (tokens.len() <= TOKENS_MAX).then_some(PatternTokens(tokens))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn pop(&mut self) -> Option<PatternToken> {
        self.0.pop()
    }

    /// The next token's text, if it is a word or a phrase.
    pub(super) fn peek_text(&self) -> Option<&str> {
        let PatternToken::Text(text) = self.0.last()? else {
            return None;
        };
        Some(text)
    }

    /// Removes the next token if it is this operator.
    pub(super) fn take(&mut self, operator: &str) -> bool {
        self.0
            .pop_if(|next| matches!(next, PatternToken::Operator(one) if *one == operator))
            .is_some()
    }

    /// Removes the next token if it is this word, in any case.
    pub(super) fn take_word(&mut self, word: &str) -> bool {
        self.peek_text().is_some_and(|text| text.eq_ignore_ascii_case(word)) && self.pop().is_some()
    }

    /// Removes the next token if it is a word or a phrase that a comma or the end follows.
    pub(super) fn take_lone_text(&mut self) -> bool {
        matches!(
            self.0[..],
            [PatternToken::Text(_)] | [.., PatternToken::Operator(","), PatternToken::Text(_)]
        ) && self.pop().is_some()
    }
}

/// As on AWS, the classes `\d`, `\s` and `\w` have only ASCII characters.
fn compile(source: &str) -> Option<Regex> {
    let (mut ascii, mut characters) = (String::new(), source.chars());
    while let Some(character) = characters.next() {
        if character != '\\' {
            ascii.push(character);
            continue;
        }
        match characters.next()? {
            'd' => ascii.push_str("[[:digit:]]"),
            'D' => ascii.push_str("[[:^digit:]]"),
            's' => ascii.push_str("[[:space:]]"),
            'S' => ascii.push_str("[[:^space:]]"),
            'w' => ascii.push_str("[[:word:]]"),
            'W' => ascii.push_str("[[:^word:]]"),
            other => ascii.extend(['\\', other]),
        }
    }
    RegexBuilder::new(&ascii).size_limit(REGEX_BYTES_MAX).build().ok()
}

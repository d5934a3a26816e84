//! The parser that all kinds of expressions share.

use api_wire::error::ApiError;
use api_wire::parsing::budget;

use super::path::{Path, Step};
use super::placeholders::Placeholders;
use super::token::{Kind, Token, tokens};
use crate::errors::invalid;
use crate::value::AttributeValue;

/// Longer expressions are rejected, as on AWS.
const BYTES_MAX: usize = 4 << 10;
/// The maximum nesting depth of brackets, functions and `NOT`.
const DEPTH_MAX: usize = 32;
/// The memory that a token takes in a parsed expression, roughly.
const TOKEN_BYTES: usize = 64;

/// Keywords, which cannot be used as names.
const KEYWORDS: [&str; 9] = ["AND", "OR", "NOT", "BETWEEN", "IN", "SET", "REMOVE", "ADD", "DELETE"];

/// The state of parsing one expression.
pub(super) struct Parser<'a> {
    /// The member of the request that has it, such as `ConditionExpression`.
    member: &'static str,
    text: &'a str,
    tokens: Vec<Token<'a>>,
    at: usize,
    depth: usize,
    placeholders: &'a mut Placeholders,
}

impl<'a> Parser<'a> {
    /// Reads a whole expression.
    pub(super) fn read<T>(
        member: &'static str,
        text: &'a str,
        placeholders: &'a mut Placeholders,
        read: impl FnOnce(&mut Parser<'a>) -> Result<T, ApiError>,
    ) -> Result<T, ApiError> {
        let mut parser = Parser { member, text, tokens: Vec::new(), at: 0, depth: 0, placeholders };
        if text.len() > BYTES_MAX {
            return Err(parser.wrong("Expression size has exceeded the maximum allowed size;"));
        }
        if text.trim().is_empty() {
            return Err(parser.wrong("The expression can not be empty;"));
        }
        parser.tokens = tokens(text);
        charge(member, parser.tokens.len() * TOKEN_BYTES)?;
        let read = read(&mut parser)?;
        match parser.peek().kind {
            Kind::End => Ok(read),
            _ => Err(parser.syntax_error()),
        }
    }

    /// An error of this expression.
    pub(super) fn wrong(&self, reason: impl std::fmt::Display) -> ApiError {
        invalid(format!("Invalid {}: {reason}", self.member))
    }

    /// The error for an unexpected next token.
    pub(super) fn syntax_error(&self) -> ApiError {
        let last = self.tokens.len() - 1;
        let first = self.tokens[self.at.saturating_sub(1)].start;
        let end = self.tokens.get(self.at + 2).unwrap_or(&self.tokens[last]).start;
        let near = self.text[first..end].trim_end();
        self.wrong(format!("Syntax error; token: \"{}\", near: \"{near}\"", self.peek().text))
    }

    pub(super) fn peek(&self) -> Token<'a> {
        self.tokens[self.at.min(self.tokens.len() - 1)]
    }

    pub(super) fn next(&mut self) -> Token<'a> {
        let token = self.peek();
        self.at += 1;
        token
    }

    pub(super) fn takes_keyword(&mut self, keyword: &str) -> bool {
        let is_next = self.peek().is_keyword(keyword);
        self.at += usize::from(is_next);
        is_next
    }

    pub(super) fn takes_symbol(&mut self, symbol: &str) -> bool {
        let is_next = self.peek().is_symbol(symbol);
        self.at += usize::from(is_next);
        is_next
    }

    pub(super) fn symbol(&mut self, symbol: &str) -> Result<(), ApiError> {
        match self.takes_symbol(symbol) {
            true => Ok(()),
            false => Err(self.syntax_error()),
        }
    }

    /// Parses a construct that can nest.
    pub(super) fn nested<T>(
        &mut self,
        read: impl FnOnce(&mut Parser<'a>) -> Result<T, ApiError>,
    ) -> Result<T, ApiError> {
        if self.depth == DEPTH_MAX {
            return Err(self.wrong("The expression is nested too deeply;"));
        }
        self.depth += 1;
        let read = read(self);
        self.depth -= 1;
        read
    }

    /// Parses one or more comma-separated items.
    pub(super) fn list<T>(
        &mut self,
        mut read: impl FnMut(&mut Parser<'a>) -> Result<T, ApiError>,
    ) -> Result<Vec<T>, ApiError> {
        let mut found = vec![read(self)?];
        while self.takes_symbol(",") {
            found.push(read(self)?);
        }
        Ok(found)
    }

    /// The name of a function, if a call of one is next; its bracket is taken, too.
    pub(super) fn function(&mut self) -> Option<&'a str> {
        let (name, bracket) = (self.peek(), self.tokens.get(self.at + 1)?);
        let is_call = name.kind == Kind::Word && bracket.is_symbol("(");
        let is_call = is_call && !KEYWORDS.iter().any(|keyword| name.is_keyword(keyword));
        self.at += if is_call { 2 } else { 0 };
        is_call.then_some(name.text)
    }

    /// The arguments of a function that takes `N` of them.
    pub(super) fn arguments<T, const N: usize>(
        &mut self,
        function: &str,
        read: impl FnMut(&mut Parser<'a>) -> Result<T, ApiError>,
    ) -> Result<[T; N], ApiError> {
        let arguments = self.nested(|parser| parser.list(read))?;
        self.symbol(")")?;
        <[T; N]>::try_from(arguments).map_err(|arguments| {
            self.wrong(format!(
                "Incorrect number of operands for operator or function; operator or function: {function}, number of operands: {}",
                arguments.len()
            ))
        })
    }

    /// A value, if a placeholder for one is next.
    pub(super) fn value(&mut self) -> Result<Option<AttributeValue>, ApiError> {
        if self.peek().kind != Kind::Value {
            return Ok(None);
        }
        let placeholder = self.next().text;
        match self.placeholders.value(placeholder) {
            Some(value) => charge(self.member, value.memory_bytes()).map(|()| Some(value.clone())),
            None => Err(self.wrong(format!(
                "An expression attribute value used in expression is not defined; attribute value: {placeholder}"
            ))),
        }
    }

    pub(super) fn path(&mut self) -> Result<Path, ApiError> {
        let (root, mut steps) = (self.name()?, Vec::new());
        loop {
            if self.takes_symbol(".") {
                steps.push(Step::Member(self.name()?));
            } else if self.takes_symbol("[") {
                let index = match self.peek().kind {
                    Kind::Number => self.peek().text.parse().ok(),
                    _ => None,
                };
                let index = index.ok_or_else(|| self.syntax_error())?;
                self.next();
                self.symbol("]")?;
                steps.push(Step::Index(index));
            } else {
                return Ok(Path { root, steps });
            }
        }
    }

    fn name(&mut self) -> Result<String, ApiError> {
        let token = self.peek();
        match token.kind {
            Kind::Word if !KEYWORDS.iter().any(|keyword| token.is_keyword(keyword)) => {
                self.next();
                Ok(token.text.to_owned())
            }
            Kind::Name => {
                self.next();
                match self.placeholders.name(token.text) {
                    Some(name) => charge(self.member, name.len()).map(|()| name.to_owned()),
                    None => Err(self.wrong(format!(
                        "An expression attribute name used in the document path is not defined; attribute name: {}",
                        token.text
                    ))),
                }
            }
            _ => Err(self.syntax_error()),
        }
    }
}

/// Charges memory to the request's budget. Each use of a placeholder copies what it stands for.
fn charge(member: &str, bytes: usize) -> Result<(), ApiError> {
    match budget::charge(bytes) {
        true => Ok(()),
        false => Err(invalid(format!(
            "Invalid {member}: Expression size has exceeded the maximum allowed size; its names and values are too large in total"
        ))),
    }
}

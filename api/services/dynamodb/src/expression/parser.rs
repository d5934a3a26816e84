//! The parser that all kinds of expressions share.

use api_wire::error::ApiError;
use api_wire::parsing::budget;

use super::path::{DocumentPath, PathStep};
use super::placeholders::ExpressionPlaceholders;
use super::token::{ExpressionToken, ExpressionTokenKind, tokens};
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
pub(super) struct ExpressionParser<'a> {
    /// The member of the request that has it, such as `ConditionExpression`.
    member: &'static str,
    text: &'a str,
    tokens: Vec<ExpressionToken<'a>>,
    at: usize,
    depth: usize,
    placeholders: &'a mut ExpressionPlaceholders,
}

impl<'a> ExpressionParser<'a> {
    /// Reads a whole expression.
    pub(super) fn read<T>(
        member: &'static str,
        text: &'a str,
        placeholders: &'a mut ExpressionPlaceholders,
        read: impl FnOnce(&mut ExpressionParser<'a>) -> Result<T, ApiError>,
    ) -> Result<T, ApiError> {
        let mut parser =
            ExpressionParser { member, text, tokens: Vec::new(), at: 0, depth: 0, placeholders };
        if text.len() > BYTES_MAX {
            return Err(parser.error("Expression size has exceeded the maximum allowed size;"));
        }
        if text.trim().is_empty() {
            return Err(parser.error("The expression can not be empty;"));
        }
        parser.tokens = tokens(text);
        charge(member, parser.tokens.len() * TOKEN_BYTES)?;
        let read = read(&mut parser)?;
        match parser.peek().kind {
            ExpressionTokenKind::End => Ok(read),
            _ => Err(parser.syntax_error()),
        }
    }

    /// An error of this expression.
    pub(super) fn error(&self, reason: impl std::fmt::Display) -> ApiError {
        invalid(format!("Invalid {}: {reason}", self.member))
    }

    /// The error for an unexpected next token.
    pub(super) fn syntax_error(&self) -> ApiError {
        let last = self.tokens.len() - 1;
        let first = self.tokens[self.at.saturating_sub(1)].start;
        let end = self.tokens.get(self.at + 2).unwrap_or(&self.tokens[last]).start;
        let near = self.text[first..end].trim_end();
        self.error(format!("Syntax error; token: \"{}\", near: \"{near}\"", self.peek().text))
    }

    pub(super) fn peek(&self) -> ExpressionToken<'a> {
        self.tokens[self.at.min(self.tokens.len() - 1)]
    }

    pub(super) fn next(&mut self) -> ExpressionToken<'a> {
        let token = self.peek();
        self.at += 1;
        token
    }

    pub(super) fn eat_keyword(&mut self, keyword: &str) -> bool {
        let is_next = self.peek().is_keyword(keyword);
        self.at += usize::from(is_next);
        is_next
    }

    pub(super) fn eat_symbol(&mut self, symbol: &str) -> bool {
        let is_next = self.peek().is_symbol(symbol);
        self.at += usize::from(is_next);
        is_next
    }

    pub(super) fn expect_symbol(&mut self, symbol: &str) -> Result<(), ApiError> {
        if self.eat_symbol(symbol) { Ok(()) } else { Err(self.syntax_error()) }
    }

    /// Parses a construct that can nest.
    pub(super) fn nested<T>(
        &mut self,
        read: impl FnOnce(&mut ExpressionParser<'a>) -> Result<T, ApiError>,
    ) -> Result<T, ApiError> {
        if self.depth == DEPTH_MAX {
            return Err(self.error("The expression is nested too deeply;"));
        }
        self.depth += 1;
        let read = read(self);
        self.depth -= 1;
        read
    }

    /// Parses one or more comma-separated items.
    pub(super) fn list<T>(
        &mut self,
        mut read: impl FnMut(&mut ExpressionParser<'a>) -> Result<T, ApiError>,
    ) -> Result<Vec<T>, ApiError> {
        let mut found = vec![read(self)?];
        while self.eat_symbol(",") {
            found.push(read(self)?);
        }
        Ok(found)
    }

    /// The name of a function, if a call of one is next; its bracket is taken, too.
    pub(super) fn function(&mut self) -> Option<&'a str> {
        let (name, bracket) = (self.peek(), self.tokens.get(self.at + 1)?);
        let is_call = name.kind == ExpressionTokenKind::Word && bracket.is_symbol("(");
        let is_call = is_call && !KEYWORDS.iter().any(|keyword| name.is_keyword(keyword));
        self.at += if is_call { 2 } else { 0 };
        is_call.then_some(name.text)
    }

    /// The arguments of a function that takes `N` of them.
    pub(super) fn arguments<T, const N: usize>(
        &mut self,
        function: &str,
        read: impl FnMut(&mut ExpressionParser<'a>) -> Result<T, ApiError>,
    ) -> Result<[T; N], ApiError> {
        let arguments = self.nested(|parser| parser.list(read))?;
        self.expect_symbol(")")?;
        <[T; N]>::try_from(arguments).map_err(|arguments| {
            self.error(format!(
                "Incorrect number of operands for operator or function; operator or function: {function}, number of operands: {}",
                arguments.len()
            ))
        })
    }

    /// A value, if a placeholder for one is next.
    pub(super) fn value(&mut self) -> Result<Option<AttributeValue>, ApiError> {
        if self.peek().kind != ExpressionTokenKind::Value {
            return Ok(None);
        }
        let placeholder = self.next().text;
        match self.placeholders.value(placeholder) {
            Some(value) => charge(self.member, value.memory_bytes()).map(|()| Some(value.clone())),
            None => Err(self.error(format!(
                "An expression attribute value used in expression is not defined; attribute value: {placeholder}"
            ))),
        }
    }

    pub(super) fn path(&mut self) -> Result<DocumentPath, ApiError> {
        let (root, mut steps) = (self.name()?, Vec::new());
        loop {
            if self.eat_symbol(".") {
                steps.push(PathStep::Member(self.name()?));
            } else if self.eat_symbol("[") {
                let index = match self.peek().kind {
                    ExpressionTokenKind::Number => self.peek().text.parse().ok(),
                    _ => None,
                };
                let index = index.ok_or_else(|| self.syntax_error())?;
                self.next();
                self.expect_symbol("]")?;
                steps.push(PathStep::Index(index));
            } else {
                return Ok(DocumentPath { root, steps });
            }
        }
    }

    fn name(&mut self) -> Result<String, ApiError> {
        let token = self.peek();
        match token.kind {
            ExpressionTokenKind::Word
                if !KEYWORDS.iter().any(|keyword| token.is_keyword(keyword)) =>
            {
                self.next();
                Ok(token.text.to_owned())
            }
            ExpressionTokenKind::Name => {
                self.next();
                match self.placeholders.name(token.text) {
                    Some(name) => charge(self.member, name.len()).map(|()| name.to_owned()),
                    None => Err(self.error(format!(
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
    if budget::charge(bytes) {
        Ok(())
    } else {
        Err(invalid(format!(
            "Invalid {member}: Expression size has exceeded the maximum allowed size; its names and values are too large in total"
        )))
    }
}

//! A compiled policy, and where its statements are in the document.

use std::collections::BTreeMap;

use serde_json::value::RawValue;

use crate::pattern::PolicyVariables;
use crate::statement::CompiledStatement;
use crate::validation::{self, MalformedPolicy, PolicyKind};

/// A policy that is ready for decisions.
#[derive(Debug)]
pub struct CompiledPolicy {
    pub(crate) name: String,
    pub(crate) kind: PolicyKind,
    pub(crate) statements: Vec<(CompiledStatement, StatementLocation)>,
}

/// Where a statement is in its document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatementLocation {
    /// The first statement has number 1.
    pub number: usize,
    /// The position after the opening brace.
    pub start: DocumentPosition,
    /// The position after the closing brace.
    pub end: DocumentPosition,
}

/// A position in a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DocumentPosition {
    /// Counted from 1.
    pub line: u32,
    /// In characters, counted from 1.
    pub column: u32,
}

impl CompiledPolicy {
    /// Compiles a policy that a caller submits. Explanations refer to it by `name`.
    ///
    /// # Errors
    /// If it breaks the grammar or the rules for its kind.
    pub fn parse(
        name: &str,
        json: &str,
        kind: PolicyKind,
    ) -> Result<CompiledPolicy, MalformedPolicy> {
        let parsed = validation::parse(json, kind)?;
        let variables = variables_in(parsed.version);
        let statements = parsed.statements.into_iter().zip(outline(json).1);
        let statements = statements.map(|(statement, (_, location))| {
            Ok((CompiledStatement::compile(statement, kind, variables)?, location))
        });
        Ok(CompiledPolicy {
            name: name.to_owned(),
            kind,
            statements: statements.collect::<Result<_, _>>()?,
        })
    }

    /// Compiles a stored policy, which may be malformed. An unreadable `Allow` grants nothing, and
    /// anything else that is unreadable denies. An empty string or object has no statements.
    pub fn stored(name: &str, json: &str, kind: PolicyKind) -> CompiledPolicy {
        let (variables, statements) = outline(json);
        let statements = statements.into_iter().filter_map(|(text, location)| {
            let tree = serde_json::from_str(text).unwrap_or_default();
            Some((CompiledStatement::stored(&tree, kind, variables)?, location))
        });
        CompiledPolicy { name: name.to_owned(), kind, statements: statements.collect() }
    }
}

fn variables_in(version: &str) -> PolicyVariables {
    match version {
        "2012-10-17" => PolicyVariables::Replaced,
        _ => PolicyVariables::Literal,
    }
}

/// Splits a document into statements. A text that is no JSON object counts as one statement.
fn outline(json: &str) -> (PolicyVariables, Vec<(&str, StatementLocation)>) {
    let members: Option<BTreeMap<String, &RawValue>> = serde_json::from_str(json).ok();
    let member = |name: &str| Some(members.as_ref()?.get(name).copied()?.get());
    let version = member("Version").and_then(|text| serde_json::from_str::<String>(text).ok());
    let texts = match member("Statement") {
        Some(text) => match serde_json::from_str::<Vec<&RawValue>>(text) {
            Ok(list) => list.into_iter().map(RawValue::get).collect(),
            Err(_) => vec![text],
        },
        None if members.is_some() || json.is_empty() => Vec::new(),
        None => vec![json],
    };
    let (mut end, mut read) = (DocumentPosition { line: 1, column: 1 }, 0);
    let located = texts.into_iter().zip(1..).map(|(text, number)| {
        // Each text is a slice of the document.
        let offset = text.as_ptr().addr() - json.as_ptr().addr();
        let brace = end.after(&json[read..offset]);
        (end, read) = (brace.after(text), offset + text.len());
        let start = brace.after("{");
        (text, StatementLocation { number, start, end })
    });
    (variables_in(&version.unwrap_or_default()), located.collect())
}

impl DocumentPosition {
    fn after(mut self, text: &str) -> DocumentPosition {
        for character in text.chars() {
            (self.line, self.column) = match character {
                '\n' => (self.line + 1, 1),
                _ => (self.line, self.column + 1),
            };
        }
        self
    }
}

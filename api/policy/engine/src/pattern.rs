//! Strings of a policy, with their wildcards and variables.
//!
//! Wildcards are compiled to bytes that UTF-8 never uses. So a `*` in a variable's value, or one
//! written as `${*}`, matches only itself.

use std::borrow::Cow;

use crate::context::{EvaluationContext, KeyName};

const ANY: u8 = 0xff;
const ONE: u8 = 0xfe;
const ARN_FIELDS: usize = 6;
const PARTITION_FIELD: usize = 1;

/// How a pattern is compared with a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PatternComparison {
    Exact,
    IgnoreCase,
    /// With wildcards.
    Like,
    /// With wildcards, ignoring case.
    Action,
    /// With wildcards, field by field.
    Arn,
}

/// What `${…}` means. That depends on the policy's version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PolicyVariables {
    Replaced,
    Literal,
}

#[derive(Debug)]
pub(crate) struct PolicyPattern {
    comparison: PatternComparison,
    /// The text without its variables.
    bytes: Vec<u8>,
    variables: Vec<Variable>,
}

/// `${key}` or `${key, 'default'}`.
#[derive(Debug)]
struct Variable {
    /// Where in the pattern's bytes the value is inserted.
    offset: usize,
    key: KeyName,
    default: Option<String>,
}

impl PolicyPattern {
    pub(crate) fn new(
        mut text: &str,
        comparison: PatternComparison,
        variables: PolicyVariables,
    ) -> PolicyPattern {
        let mut pattern = PolicyPattern { comparison, bytes: Vec::new(), variables: Vec::new() };
        while variables == PolicyVariables::Replaced
            && let Some((before, rest)) = text.split_once("${")
            && let Some((variable, after)) = rest.split_once('}')
        {
            pattern.push_text(before);
            pattern.push_variable(variable);
            text = after;
        }
        pattern.push_text(text);
        pattern
    }

    fn push_text(&mut self, text: &str) {
        self.bytes.extend(text.bytes().map(|byte| match (self.comparison, byte) {
            (PatternComparison::Exact | PatternComparison::IgnoreCase, _) => byte,
            (_, b'*') => ANY,
            (_, b'?') => ONE,
            _ => byte,
        }));
    }

    fn push_variable(&mut self, text: &str) {
        if matches!(text, "*" | "?" | "$") {
            return self.bytes.extend(text.bytes());
        }
        let with_default = text.split_once(',').and_then(|(key, quoted)| {
            let default = quoted.trim().strip_prefix('\'')?.strip_suffix('\'')?;
            Some((key, Some(default.to_owned())))
        });
        let (key, default) = with_default.unwrap_or((text, None));
        self.variables.push(Variable {
            offset: self.bytes.len(),
            key: KeyName::new(key.trim()),
            default,
        });
    }

    /// A pattern matches nothing if one of its variables has no value, or several.
    pub(crate) fn matches(&self, value: &str, context: &EvaluationContext<'_>) -> bool {
        let Some(pattern) = self.expand(context) else {
            return false;
        };
        let bytes = value.as_bytes();
        match self.comparison {
            PatternComparison::Exact | PatternComparison::Like => {
                glob(&pattern, bytes, u8::eq, context)
            }
            PatternComparison::Action => glob(&pattern, bytes, u8::eq_ignore_ascii_case, context),
            PatternComparison::Arn => arn_matches(&pattern, bytes, context),
            PatternComparison::IgnoreCase => {
                context.charge_steps(pattern.len() + value.len())
                    && String::from_utf8_lossy(&pattern).to_lowercase() == value.to_lowercase()
            }
        }
    }

    /// Whether the pattern spells out `prefix`, in any case.
    pub(crate) fn starts_with(&self, prefix: &str) -> bool {
        has_prefix(&self.bytes, prefix)
    }

    fn expand(&self, context: &EvaluationContext<'_>) -> Option<Cow<'_, [u8]>> {
        if self.variables.is_empty() {
            return Some(Cow::Borrowed(&self.bytes));
        }
        context.charge_steps(self.bytes.len()).then_some(())?;
        let (mut expanded, mut copied) = (Vec::new(), 0);
        for variable in &self.variables {
            let values = context.values(&variable.key);
            let value = match values.as_slice() {
                [] => variable.default.as_ref()?,
                [one] => one,
                _ => return None,
            };
            context.charge_steps(value.len()).then_some(())?;
            expanded.extend_from_slice(&self.bytes[copied..variable.offset]);
            expanded.extend_from_slice(value.as_bytes());
            copied = variable.offset;
        }
        expanded.extend_from_slice(&self.bytes[copied..]);
        Some(Cow::Owned(expanded))
    }
}

/// Case is ignored.
pub(crate) fn has_prefix(text: &[u8], prefix: &str) -> bool {
    text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix.as_bytes()))
}

/// Wildcards stay within their field, except in a pattern with fewer fields than an ARN.
fn arn_matches(pattern: &[u8], arn: &[u8], context: &EvaluationContext<'_>) -> bool {
    fn fields(text: &[u8], count: usize) -> impl Iterator<Item = &[u8]> {
        text.splitn(count, |byte| *byte == b':')
    }
    if !context.charge_steps(1 + (pattern.len() + arn.len()) / 4) {
        return false;
    }
    let count = match fields(pattern, ARN_FIELDS).count() {
        ARN_FIELDS => ARN_FIELDS,
        // `arn`, the partition and the rest.
        3.. => 3,
        _ => 1,
    };
    let mut given = fields(arn, count);
    fields(pattern, count).enumerate().all(|(index, wanted)| {
        let matches = |field| index == PARTITION_FIELD || glob(wanted, field, u8::eq, context);
        given.next().is_some_and(matches)
    })
}

/// After a mismatch, only the latest `*` takes one more character. So the work is at most the
/// product of the lengths.
fn glob(
    pattern: &[u8],
    text: &[u8],
    same: impl Fn(&u8, &u8) -> bool,
    context: &EvaluationContext<'_>,
) -> bool {
    // The first byte of a character in UTF-8 tells its length.
    let width = |first: u8| first.leading_ones().max(1) as usize;
    let (mut in_pattern, mut in_text) = (0, 0);
    let mut retry = None;
    while context.charge_steps(1) {
        (in_pattern, in_text) = match (pattern.get(in_pattern), text.get(in_text)) {
            (Some(&ANY), _) if in_pattern + 1 == pattern.len() => return true,
            (Some(&ANY), _) => *retry.insert((in_pattern + 1, in_text)),
            (wanted, None) => return wanted.is_none(),
            (Some(&ONE), Some(&byte)) => (in_pattern + 1, in_text + width(byte)),
            (Some(wanted), Some(byte)) if same(wanted, byte) => (in_pattern + 1, in_text + 1),
            _ => match retry {
                Some((after_star, start)) => {
                    *retry.insert((after_star, start + width(text[start])))
                }
                None => return false,
            },
        };
    }
    false
}

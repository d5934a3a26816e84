//! AWS's managed data identifiers: their patterns and required keywords.
//!
//! Names and keywords come from AWS's documentation, with one file for each of its tables.
//! Identifiers that no expression can find are rejected, because a policy with them would let such
//! data through.

use std::sync::{Arc, LazyLock, OnceLock};

use super::Rejected;
use super::finder::{Finder, Form, Pattern, compile};
use super::keywords::Keywords;

mod checksums;
mod credentials;
mod drivers_licenses;
mod financial;
mod health;
mod identity;
mod personal;
mod phone_numbers;
mod taxes;
#[cfg(test)]
mod tests;

/// Identifiers that AWS finds with machine learning or by an undocumented format.
const NOT_FOUND: [&str; 3] = ["Address", "ElectoralRollNumber-GB", "Name"];
/// Memory that a compiled expression may take.
const REGEX_BYTES_MAX: usize = 1 << 20;
/// The name that stands for the numbers of all countries.
const PHONE_NUMBER: &str = "PhoneNumber";

/// A form of data. Rows of one name add up.
#[derive(Clone, Copy)]
struct Row {
    name: &'static str,
    /// Matched case-insensitively.
    pattern: &'static str,
    /// Whether it begins and ends with letters or digits, and is a separate word.
    is_word: bool,
    /// Whether a value may start inside a candidate that failed the check.
    restarts: bool,
    keywords: &'static [&'static str],
    check: fn(&[u8]) -> bool,
}

impl Row {
    /// A value that begins and ends with letters or digits, and is a separate word.
    const fn word(name: &'static str, pattern: &'static str) -> Row {
        Row { name, pattern, is_word: true, restarts: true, keywords: &[], check: |_| true }
    }

    /// A value whose pattern defines its own boundaries.
    const fn free(name: &'static str, pattern: &'static str) -> Row {
        Row { is_word: false, restarts: false, ..Row::word(name, pattern) }
    }

    /// Disables searching inside candidates that fail the check.
    const fn whole(self) -> Row {
        Row { restarts: false, ..self }
    }

    /// Requires one of these keywords nearby.
    const fn near(self, keywords: &'static [&'static str]) -> Row {
        Row { keywords, ..self }
    }

    /// Requires candidates to pass this check.
    const fn checked(self, check: fn(&[u8]) -> bool) -> Row {
        Row { check, ..self }
    }

    fn form(&self) -> Result<Form, regex::Error> {
        let pattern = match self.is_word {
            // For an expression, `_` is part of a word, and so is the letter of the escape `\n`.
            true => format!(r"(?:\\[nrt]|[_(]|\b)(?:{})(?:_|\b)", self.pattern),
            false => self.pattern.to_owned(),
        };
        let keywords = (!self.keywords.is_empty()).then(|| Keywords::new(self.keywords));
        Ok(Form {
            pattern: Pattern::Managed(compile(&pattern, true, REGEX_BYTES_MAX)?),
            has_edges: true,
            restarts: self.restarts,
            check: self.check,
            keywords: keywords.transpose()?,
        })
    }
}

/// An identifier's finder. It is compiled on first use and shared by all policies.
struct CachedFinder {
    name: &'static str,
    rows: Vec<Row>,
    finder: OnceLock<Arc<Finder>>,
}

static KNOWN: LazyLock<Vec<CachedFinder>> = LazyLock::new(|| {
    let tables = [
        credentials::ROWS,
        drivers_licenses::ROWS,
        financial::ROWS,
        health::ROWS,
        identity::ROWS,
        personal::ROWS,
        phone_numbers::ROWS,
        taxes::ROWS,
    ];
    let mut known: Vec<CachedFinder> = Vec::new();
    let mut add =
        |name: &'static str, row: &Row| match known.iter_mut().find(|known| known.name == name) {
            Some(known) => known.rows.push(*row),
            None => known.push(CachedFinder { name, rows: vec![*row], finder: OnceLock::new() }),
        };
    for row in tables.into_iter().flatten() {
        add(row.name, row);
    }
    for row in phone_numbers::ROWS {
        add(PHONE_NUMBER, row);
    }
    known
});

/// Whether AWS manages an identifier of this name.
pub(super) fn is_managed(name: &str) -> bool {
    NOT_FOUND.contains(&name) || KNOWN.iter().any(|known| known.name == name)
}

/// The finder for an identifier: `arn:aws:dataprotection::aws:data-identifier/<name>`.
pub(super) fn managed(identifier: &str) -> Rejected<Arc<Finder>> {
    let unknown = || format!("Unknown data identifier {identifier}");
    let name = name(identifier).ok_or_else(unknown)?;
    if NOT_FOUND.contains(&name) {
        return Err(format!(
            "Millrace cannot find the data identifier {name}. A policy with it would let such data \
             through"
        ));
    }
    let known = KNOWN.iter().find(|known| known.name == name).ok_or_else(unknown)?;
    if let Some(finder) = known.finder.get() {
        return Ok(finder.clone());
    }
    let forms: Result<Vec<Form>, regex::Error> = known.rows.iter().map(Row::form).collect();
    let finder = Finder {
        name: name.to_owned(),
        cost: known.rows.len(),
        forms: forms.map_err(|error| format!("Data identifier {name}: {error}"))?,
    };
    Ok(known.finder.get_or_init(|| Arc::new(finder)).clone())
}

/// AWS also accepts the ARN with a region, and without `aws` as its account.
fn name(identifier: &str) -> Option<&str> {
    let (partition, rest) = identifier.strip_prefix("arn:")?.split_once(":dataprotection:")?;
    let (_region, rest) = rest.split_once(':')?;
    let name = rest.strip_prefix("aws").unwrap_or(rest).strip_prefix(":data-identifier/")?;
    partition.starts_with("aws").then_some(name)
}

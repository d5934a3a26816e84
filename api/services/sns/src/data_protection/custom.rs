//! Identifiers that a policy defines itself, with the limits of AWS.

use std::sync::Arc;

use serde_json::Value;

use super::finder::{Finder, Form, Pattern, compile};
use super::metered::Metered;
use super::{Rejected, identifiers};

const IDENTIFIERS_MAX: usize = 10;
const NAME_LENGTH_MAX: usize = 128;
const REGEX_LENGTH_MAX: usize = 200;
/// Memory that a compiled expression may take. One that takes more may need seconds for a long
/// message.
const REGEX_BYTES_MAX: usize = 16 << 10;
/// The worst-case cost per byte, relative to the managed expressions.
const COST: usize = 512;
/// The symbols allowed in an expression besides letters and digits. Groups are not allowed.
const REGEX_SYMBOLS: &str = r"_#=@/;,- ^$?[]{}|\*+.";

/// Identifiers that a policy defines itself.
pub(super) struct CustomIdentifiers(Vec<Arc<Finder>>);

impl CustomIdentifiers {
    pub(super) fn read(configuration: Option<&Value>) -> Rejected<CustomIdentifiers> {
        let Some(configuration) = configuration else {
            return Ok(CustomIdentifiers(Vec::new()));
        };
        let identifiers = match configuration.get("CustomDataIdentifier") {
            Some(Value::Array(identifiers)) => identifiers.as_slice(),
            None if configuration.is_object() => &[],
            _ => return Err("Configuration CustomDataIdentifier must be a list".to_owned()),
        };
        if identifiers.len() > IDENTIFIERS_MAX {
            let reason = "Policy must not have more than 10 custom data identifiers";
            return Err(reason.to_owned());
        }
        let mut found: Vec<Arc<Finder>> = Vec::new();
        for identifier in identifiers {
            let finder = finder(identifier)?;
            if found.iter().any(|known| known.name == finder.name) {
                let name = finder.name;
                return Err(format!("Custom data identifier {name} is defined twice"));
            }
            found.push(Arc::new(finder));
        }
        Ok(CustomIdentifiers(found))
    }

    pub(super) fn find(&self, name: &str) -> Option<Arc<Finder>> {
        self.0.iter().find(|finder| finder.name == name).cloned()
    }
}

fn finder(identifier: &Value) -> Rejected<Finder> {
    let text = |member: &str| identifier.get(member).and_then(Value::as_str).unwrap_or_default();
    let (name, regex) = (text("Name"), text("Regex"));
    let is_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    if !(1..=NAME_LENGTH_MAX).contains(&name.len()) || !name.chars().all(is_name) {
        let reason = "Custom data identifier Name must have 1 to 128 letters, digits, _, or -";
        return Err(reason.to_owned());
    }
    if identifiers::is_managed(name) {
        let reason = "must not have the name of a managed data identifier";
        return Err(format!("Custom data identifier {name} {reason}"));
    }
    let reject = |reason: &str| Err(format!("Custom data identifier {name} Regex {reason}"));
    if !(1..=REGEX_LENGTH_MAX).contains(&regex.len()) {
        return reject("must have 1 to 200 characters");
    }
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || REGEX_SYMBOLS.contains(c);
    if !regex.chars().all(is_allowed) {
        return reject("has characters that are not supported");
    }
    let pattern = match compile(regex, false, REGEX_BYTES_MAX) {
        Ok(pattern) => pattern,
        Err(regex::Error::CompiledTooBig(_)) => return reject("is too complex"),
        Err(_) => return reject("is not a valid regular expression"),
    };
    if pattern.is_match(b"") {
        return reject("must not match an empty text");
    }
    let Some(pattern) = Metered::new(regex) else {
        return reject("is too complex");
    };
    let form = Form {
        pattern: Pattern::Custom(pattern),
        has_edges: false,
        restarts: false,
        check: |_| true,
        keywords: None,
    };
    Ok(Finder { name: name.to_owned(), cost: COST, forms: vec![form] })
}

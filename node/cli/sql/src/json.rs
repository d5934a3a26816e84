//! `->`, `->>` and `json_extract`. They return NULL for a record that is not JSON. SQLite's own
//! would fail the query, and nobody can delete a record from a stream.

use rusqlite::Connection;
use rusqlite::functions::{Context, FunctionFlags};
use rusqlite::types::{Value, ValueRef};
use serde::de::{Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::value::RawValue;

/// Tells SQLite's other functions that a value is JSON.
const JSON_SUBTYPE: u32 = b'J' as u32;

/// Replaces SQLite's functions.
pub(crate) fn register(db: &Connection) -> rusqlite::Result<()> {
    for name in ["->", "->>", "json_extract"] {
        let flags = FunctionFlags::SQLITE_DETERMINISTIC | FunctionFlags::SQLITE_RESULT_SUBTYPE;
        let flags = flags | FunctionFlags::SQLITE_UTF8;
        db.create_scalar_function(name, 2, flags, move |call: &mut Context<'_>| {
            let (ValueRef::Text(json), false) =
                (call.get_raw(0), call.get_raw(1) == ValueRef::Null)
            else {
                return Ok((Value::Null, None));
            };
            let path = call.get_or_create_aux(1, |path| match path {
                ValueRef::Integer(index) => Ok(JsonPath(vec![Step::Index(index)])),
                _ => path.as_str().ok().and_then(JsonPath::parse).ok_or("bad JSON path"),
            })?;
            let found = path.find(json);
            let is_nested = found.is_some_and(|json| json.starts_with(['{', '[']));
            if name == "->" || name == "json_extract" && is_nested {
                return Ok((found.map(minify).into(), Some(JSON_SUBTYPE)));
            }
            Ok((Value::try_from(to_sql(found, &mut String::new()))?, None))
        })?;
    }
    Ok(())
}

/// A place in a JSON document.
#[derive(Clone, PartialEq)]
pub(crate) struct JsonPath(Vec<Step>);

#[derive(Clone, PartialEq)]
enum Step {
    Member(String),
    /// A negative index counts from the end.
    Index(i64),
}

impl JsonPath {
    /// Parses a member's name, or a path such as `$.items[#-1]."unit price"`.
    pub(crate) fn parse(text: &str) -> Option<JsonPath> {
        let Some(mut rest) = text.strip_prefix('$').or(text.starts_with('[').then_some(text))
        else {
            return Some(JsonPath(vec![Step::Member(text.to_owned())]));
        };
        let mut steps = Vec::new();
        while !rest.is_empty() {
            let step;
            if let Some(index) = rest.strip_prefix('[') {
                (step, rest) = index.trim_start_matches('#').split_once(']')?;
                steps.push(Step::Index(step.parse().ok()?));
                continue;
            }
            let name = rest.strip_prefix('.')?;
            (step, rest) = match name.strip_prefix('"') {
                Some(quoted) => quoted.split_once('"')?,
                None => name.split_at(name.find(['.', '[']).unwrap_or(name.len())),
            };
            steps.push(Step::Member(step.to_owned()));
        }
        Some(JsonPath(steps))
    }

    /// The JSON at this place, if the whole document is valid.
    pub(crate) fn find<'a>(&self, document: &'a [u8]) -> Option<&'a str> {
        let document = str::from_utf8(document).ok()?;
        if self.0.is_empty() {
            return serde_json::from_str(document).ok().map(RawValue::get);
        }
        self.0.iter().try_fold(document, |json, step| match step {
            Step::Member(name) => {
                let mut parser = serde_json::Deserializer::from_str(json);
                let found = parser.deserialize_map(Member(name)).ok()?;
                parser.end().ok().and(found)
            }
            Step::Index(index) => {
                let items: Vec<&RawValue> = serde_json::from_str(json).ok()?;
                let base = if *index < 0 { items.len() } else { 0 };
                Some(items.get(base.checked_add_signed(*index as isize)?)?.get())
            }
        })
    }
}

/// Converts valid JSON as `->>` does. A value that `json` does not hold is built in `text`.
pub(crate) fn to_sql<'a>(json: Option<&'a str>, text: &'a mut String) -> ValueRef<'a> {
    let json = json.unwrap_or("null");
    match json.as_bytes() {
        b"null" => ValueRef::Null,
        b"true" => ValueRef::Integer(1),
        b"false" => ValueRef::Integer(0),
        [b'"', inner @ .., b'"'] if !inner.contains(&b'\\') => ValueRef::Text(inner),
        [b'"', ..] => serde_json::from_str(json).map_or(ValueRef::Null, |decoded| {
            *text = decoded;
            text.as_str().into()
        }),
        [b'{' | b'[', ..] => {
            *text = minify(json);
            text.as_str().into()
        }
        _ => (json.parse().map(ValueRef::Integer))
            .or_else(|_| json.parse().map(ValueRef::Real))
            .unwrap_or(json.into()),
    }
}

/// Removes white space outside strings, as SQLite does, so that equal values have equal texts.
fn minify(json: &str) -> String {
    let (mut is_quoted, mut is_escaped) = (false, false);
    String::from_iter(json.chars().filter(|&next| {
        is_quoted ^= next == '"' && !is_escaped;
        is_escaped = next == '\\' && !is_escaped;
        is_quoted || !next.is_ascii_whitespace()
    }))
}

/// Finds the first member of this name without allocating.
struct Member<'a>(&'a str);

impl<'de> Visitor<'de> for Member<'_> {
    type Value = Option<&'de str>;

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        #[derive(serde::Deserialize)]
        struct Name<'a>(#[serde(borrow)] std::borrow::Cow<'a, str>);
        let mut found = None;
        while let Some(Name(name)) = map.next_key()? {
            if found.is_none() && name == self.0 {
                found = Some(map.next_value::<&RawValue>()?.get());
            } else {
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(found)
    }
}

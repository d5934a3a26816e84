//! The functions that an expression may call. None reads the environment or the clock.

use std::cmp::Ordering::{Equal, Less};

use base64_simd::STANDARD as BASE64;

use super::pattern::JqRegex;
use super::value::JqValue::{Array, Bool, Null, Number, Object};
use super::value::{
    JqBudget, JqError, JqResult, JqValue, VALUE_COST, c_string, sorted_keys, truncate,
};
use super::{json, operators, time};

/// It takes an input and an argument, or the two sides of an operator.
pub(super) type PlainFunction = fn(&JqValue, &JqValue, &mut JqBudget) -> JqResult;

pub(super) enum JqFunction {
    /// The function pays for what it reads.
    Shallow(PlainFunction),
    /// One pass over both operands is paid before the call. The function pays for any more.
    Deep(PlainFunction),
    Test(JqRegex),
    Capture(JqRegex),
    Sub {
        pattern: JqRegex,
        is_global: bool,
    },
}

impl JqFunction {
    pub(super) fn call(
        &self,
        input: &JqValue,
        argument: &JqValue,
        budget: &mut JqBudget,
    ) -> JqResult {
        if !matches!(self, JqFunction::Shallow(_)) {
            budget.read(input)?;
            budget.read(argument)?;
        }
        match self {
            JqFunction::Shallow(plain) | JqFunction::Deep(plain) => plain(input, argument, budget),
            JqFunction::Test(pattern) => Ok(Bool(pattern.find(input.as_str()?, budget)?.is_some())),
            JqFunction::Capture(pattern) => pattern.capture(input.as_str()?, budget),
            JqFunction::Sub { pattern, is_global } => {
                pattern.replace(input.as_str()?, argument.as_str()?, *is_global, budget)
            }
        }
    }
}

/// A function or an operator, by its name and its number of arguments.
pub(super) fn by_name(signature: &str) -> Option<(&'static str, JqFunction)> {
    let all = SHALLOW.iter().map(|(name, plain)| (*name, JqFunction::Shallow(*plain)));
    let mut all = all.chain(DEEP.iter().map(|(name, plain)| (*name, JqFunction::Deep(*plain))));
    all.find(|(name, _)| *name == signature)
}

const SHALLOW: &[(&str, PlainFunction)] = &[
    (".[]", operators::index),
    (".[]?", |target, key, budget| match operators::index(target, key, budget) {
        Err(JqError::Invalid) => Err(JqError::Empty),
        outcome => outcome,
    }),
    ("negation", |input, _, _| Ok(Number(-input.as_number()?))),
    ("not/0", |input, _, _| Ok(Bool(!input.is_true()))),
    ("type/0", |input, _, _| Ok(JqValue::string(input.kind().1))),
    ("length/0", length),
    ("has/1", has),
    ("first/0", |input, _, budget| operators::index(input, &Number(0.0), budget)),
    ("last/0", |input, _, budget| operators::index(input, &Number(-1.0), budget)),
    ("values/0", |input, _, _| keep(input, !matches!(input, Null))),
    ("strings/0", |input, _, _| keep(input, input.as_str().is_ok())),
    ("numbers/0", |input, _, _| keep(input, input.as_number().is_ok())),
];

const DEEP: &[(&str, PlainFunction)] = &[
    ("+", operators::add),
    ("-", operators::subtract),
    ("*", operators::multiply),
    ("/", operators::divide),
    ("%", operators::remainder),
    ("==", |a, b, _| Ok(Bool(a == b))),
    ("!=", |a, b, _| Ok(Bool(a != b))),
    ("<", |a, b, _| Ok(Bool(a.compare(b, Less).is_lt()))),
    ("<=", |a, b, _| Ok(Bool(a.compare(b, Less).is_le()))),
    (">", |a, b, _| Ok(Bool(a.compare(b, Less).is_gt()))),
    (">=", |a, b, _| Ok(Bool(a.compare(b, Less).is_ge()))),
    ("floor/0", |input, _, _| Ok(Number(input.as_number()?.floor()))),
    ("ceil/0", |input, _, _| Ok(Number(input.as_number()?.ceil()))),
    ("round/0", |input, _, _| Ok(Number(input.as_number()?.round()))),
    ("tostring/0", |input, _, _| Ok(JqValue::string(json::text(input)))),
    ("tojson/0", |input, _, _| Ok(JqValue::string(json::dump(input)))),
    ("fromjson/0", |input, _, budget| json::parse(input.as_str()?.as_bytes(), budget)),
    ("tonumber/0", |input, _, budget| match input {
        Number(number) => Ok(Number(*number)),
        _ => json::parse(input.as_str()?.as_bytes(), budget)?.as_number().map(Number),
    }),
    ("ascii_downcase/0", |input, _, _| Ok(JqValue::string(input.as_str()?.to_ascii_lowercase()))),
    ("ascii_upcase/0", |input, _, _| Ok(JqValue::string(input.as_str()?.to_ascii_uppercase()))),
    ("startswith/1", |text, part, _| Ok(Bool(text.as_str()?.starts_with(part.as_str()?)))),
    ("endswith/1", |text, part, _| Ok(Bool(text.as_str()?.ends_with(part.as_str()?)))),
    ("ltrimstr/1", |text, part, _| Ok(trim(text, part, |text, part| text.strip_prefix(part)))),
    ("rtrimstr/1", |text, part, _| Ok(trim(text, part, |text, part| text.strip_suffix(part)))),
    ("split/1", operators::split),
    ("join/1", join),
    ("contains/1", |whole, part, budget| {
        if whole.kind() != part.kind() {
            return Err(JqError::Invalid);
        }
        let passes = budget.read(part)? / VALUE_COST;
        let cost = budget.read(whole)?;
        budget.spend(passes, cost).map(|()| Bool(contains(whole, part)))
    }),
    ("@uri/0", |input, _, _| Ok(JqValue::string(uri(&json::text(input))))),
    ("@base64/0", |input, _, _| Ok(JqValue::string(BASE64.encode_to_string(json::text(input))))),
    ("@base64d/0", |input, _, _| decode_base64(&json::text(input))),
    ("keys/0", |input, _, _| match input {
        Object(all) => {
            Ok(JqValue::array(sorted_keys(all).into_iter().cloned().map(JqValue::String)))
        }
        _ => Ok(JqValue::array((0..input.as_slice()?.len()).map(|key| Number(key as f64)))),
    }),
    ("sort/0", |input, _, budget| {
        let mut elements = input.as_slice()?.to_vec();
        let cost = budget.read(input)?;
        budget.spend(elements.len().max(1).ilog2() as usize, cost)?;
        elements.sort_by(|a, b| a.compare(b, Equal));
        Ok(JqValue::array(elements))
    }),
    ("reverse/0", |input, _, budget| match input {
        Array(elements) => Ok(JqValue::array(elements.iter().rev().cloned())),
        _ if length(input, &Null, budget)? == Number(0.0) => Ok(JqValue::array([])),
        _ => Err(JqError::Invalid),
    }),
    ("min/0", |input, _, budget| extreme(input, true, budget)),
    ("max/0", |input, _, budget| extreme(input, false, budget)),
    ("add/0", |input, _, budget| {
        let add = JqFunction::Deep(operators::add);
        children(input)?.into_iter().try_fold(Null, |sum, next| add.call(&sum, next, budget))
    }),
    ("gmtime/0", |input, _, _| time::gmtime(input.as_number()?)),
    ("mktime/0", |input, _, _| time::mktime(input)),
    ("strftime/1", |input, format, _| time::strftime(input, format.as_str()?)),
    ("strptime/1", |input, format, _| time::strptime(input.as_str()?, format.as_str()?)),
    ("todate/0", |input, _, _| time::strftime(input, time::ISO_8601)),
    ("fromdate/0", |input, _, _| time::mktime(&time::strptime(input.as_str()?, time::ISO_8601)?)),
];

fn keep(input: &JqValue, is_kept: bool) -> JqResult {
    if is_kept { Ok(input.clone()) } else { Err(JqError::Empty) }
}

fn length(input: &JqValue, _: &JqValue, budget: &mut JqBudget) -> JqResult {
    Ok(Number(match input {
        Null => 0.0,
        Bool(_) => return Err(JqError::Invalid),
        Number(number) => number.abs(),
        JqValue::String(text) => budget.read(input).map(|_| text.chars().count() as f64)?,
        Array(elements) => elements.len() as f64,
        Object(members) => members.len() as f64,
    }))
}

fn has(input: &JqValue, key: &JqValue, budget: &mut JqBudget) -> JqResult {
    budget.read(key)?;
    Ok(Bool(match (input, key) {
        (Null, _) => false,
        (Object(members), JqValue::String(key)) => members.contains_key(key),
        (Array(elements), Number(key)) => (0..elements.len() as i64).contains(&truncate(*key, 32)),
        _ => return Err(JqError::Invalid),
    }))
}

fn trim(
    input: &JqValue,
    part: &JqValue,
    strip: for<'a> fn(&'a str, &str) -> Option<&'a str>,
) -> JqValue {
    let texts = input.as_str().ok().zip(part.as_str().ok());
    texts.and_then(|(text, part)| strip(text, part)).map_or_else(|| input.clone(), JqValue::string)
}

fn children(input: &JqValue) -> JqResult<Vec<&JqValue>> {
    match input {
        Object(members) => Ok(members.values().collect()),
        _ => Ok(input.as_slice()?.iter().collect()),
    }
}

fn join(input: &JqValue, separator: &JqValue, budget: &mut JqBudget) -> JqResult {
    let texts = children(input)?.into_iter().map(|child| match child {
        Null => Ok(String::new()),
        Array(_) | Object(_) => Err(JqError::Invalid),
        scalar => Ok(json::text(scalar)),
    });
    let texts = texts.collect::<JqResult<Vec<_>>>()?;
    let separator = if texts.len() < 2 || *separator == Null { "" } else { separator.as_str()? };
    budget.spend(texts.len(), separator.len())?;
    Ok(JqValue::string(texts.join(separator)))
}

fn contains(whole: &JqValue, part: &JqValue) -> bool {
    match (whole, part) {
        (JqValue::String(whole), JqValue::String(part)) => c_string(whole).contains(c_string(part)),
        (Array(whole), Array(parts)) => {
            parts.iter().all(|part| whole.iter().any(|whole| contains(whole, part)))
        }
        (Object(whole), Object(parts)) => {
            parts.iter().all(|(key, part)| whole.get(key).is_some_and(|own| contains(own, part)))
        }
        _ => whole == part,
    }
}

fn extreme(input: &JqValue, is_min: bool, budget: &mut JqBudget) -> JqResult {
    let mut elements = input.as_slice()?.iter();
    let mut best = elements.next().unwrap_or(&Null);
    for element in elements {
        // A comparison sorts the keys of both sides.
        if matches!(best, Array(_) | Object(_)) {
            budget.read(best)?;
        }
        if element.compare(best, Less).is_lt() == is_min {
            best = element;
        }
    }
    Ok(best.clone())
}

fn uri(text: &str) -> String {
    let mut encoded = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.!~*'()".contains(&byte) {
            encoded.push(byte.into());
        } else {
            encoded.push_str(&format!("%{byte:02X}"));
        }
    }
    encoded
}

/// Padding is optional, and whatever follows it is ignored.
fn decode_base64(text: &str) -> JqResult {
    let digits = text.split('=').next().unwrap_or_default();
    if digits.contains(|digit: char| digit.is_ascii_whitespace()) {
        return Err(JqError::Invalid);
    }
    let bytes = base64_simd::forgiving_decode_to_vec(digits.as_bytes());
    Ok(JqValue::string(json::lossy(&bytes.map_err(|_| JqError::Invalid)?)))
}

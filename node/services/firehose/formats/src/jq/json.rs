//! JSON as jq 1.6 reads and writes it. Every number is a double, and `007` is a number.

use std::sync::Arc;

use super::value::{
    DEPTH_MAX, JqBudget, JqError, JqObject, JqResult, JqValue, VALUE_COST, c_string,
};

const SPACE: &[u8] = b" \t\r\n";

/// Parses exactly one value.
pub(super) fn parse(json: &[u8], budget: &mut JqBudget) -> JqResult {
    let rest = json.strip_prefix("\u{feff}".as_bytes()).unwrap_or(json);
    let mut reader = Reader { rest, budget };
    let value = reader.value(0)?;
    reader.skip_space();
    if reader.rest.is_empty() { Ok(value) } else { Err(JqError::Invalid) }
}

struct Reader<'a> {
    rest: &'a [u8],
    budget: &'a mut JqBudget,
}

impl Reader<'_> {
    fn value(&mut self, depth: usize) -> JqResult {
        self.budget.spend(1, VALUE_COST)?;
        if self.take(b'"') {
            return self.string().map(JqValue::String);
        }
        if depth < DEPTH_MAX && self.take(b'[') {
            let mut elements = Vec::new();
            while self.has_next(b']', elements.is_empty())? {
                elements.push(self.value(depth + 1)?);
            }
            return Ok(JqValue::array(elements));
        }
        if depth < DEPTH_MAX && self.take(b'{') {
            let mut members = JqObject::new();
            while self.has_next(b'}', members.is_empty())? {
                self.expect(b'"')?;
                let key = self.string()?;
                self.expect(b':')?;
                // jq counts the key as a level.
                members.insert(key, self.value(depth + 2)?);
            }
            return Ok(JqValue::Object(members.into()));
        }
        let end = self.rest.iter().position(|byte| b" \t\r\n\"[]{}:,".contains(byte));
        let word;
        (word, self.rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        match str::from_utf8(word).map_err(|_| JqError::Invalid)? {
            "null" => Ok(JqValue::Null),
            "true" => Ok(JqValue::Bool(true)),
            "false" => Ok(JqValue::Bool(false)),
            word if word.starts_with('n') => Err(JqError::Invalid),
            word => c_string(word).parse().map(JqValue::Number).map_err(|_| JqError::Invalid),
        }
    }

    fn has_next(&mut self, end: u8, is_first: bool) -> JqResult<bool> {
        if self.take(end) {
            return Ok(false);
        }
        if is_first { Ok(true) } else { self.expect(b',').map(|()| true) }
    }

    fn string(&mut self) -> JqResult<Arc<str>> {
        let mut bytes = Vec::new();
        loop {
            match self.rest.split_off_first().ok_or(JqError::Invalid)? {
                b'"' => return Ok(lossy(&bytes).into()),
                b'\\' => {
                    let escaped = unescape(&mut self.rest).ok_or(JqError::Invalid)?;
                    bytes.extend(escaped.encode_utf8(&mut [0; 4]).bytes());
                }
                0x01..0x1f => return Err(JqError::Invalid),
                byte => bytes.push(*byte),
            }
        }
    }

    fn expect(&mut self, symbol: u8) -> JqResult<()> {
        if self.take(symbol) { Ok(()) } else { Err(JqError::Invalid) }
    }

    fn take(&mut self, symbol: u8) -> bool {
        self.skip_space();
        self.rest.strip_prefix(&[symbol]).map(|rest| self.rest = rest).is_some()
    }

    fn skip_space(&mut self) {
        self.rest = &self.rest[self.rest.iter().take_while(|byte| SPACE.contains(byte)).count()..];
    }
}

/// Reads what follows a backslash.
pub(super) fn unescape(rest: &mut &[u8]) -> Option<char> {
    fn unit(rest: &mut &[u8]) -> Option<u16> {
        let mut digits = rest.split_off(..4)?.iter().map(|byte| char::from(*byte).to_digit(16));
        digits.try_fold(0, |unit, digit| Some(unit * 16 + digit? as u16))
    }
    let letter = rest.split_off_first()?;
    if *letter != b'u' {
        let position = br#""\/bfnrt"#.iter().position(|own| own == letter)?;
        return Some(b"\"\\/\x08\x0c\n\r\t"[position].into());
    }
    match unit(rest)? {
        high @ 0xd800..0xdc00 => {
            *rest = rest.strip_prefix(b"\\u")?;
            char::decode_utf16([high, unit(rest)?]).next()?.ok()
        }
        unit => Some(char::from_u32(unit.into()).unwrap_or(char::REPLACEMENT_CHARACTER)),
    }
}

/// Replaces invalid UTF-8. jq takes more bytes into one replacement than the standard library.
pub(super) fn lossy(mut bytes: &[u8]) -> String {
    let mut text = String::new();
    while let Some(chunk) = bytes.utf8_chunks().next() {
        text.push_str(chunk.valid());
        bytes = &bytes[chunk.valid().len()..];
        let Some(first) = bytes.first() else { break };
        let length = if (0xc2..=0xf4).contains(first) { first.leading_ones() as usize } else { 1 };
        let continued = |tail: &[u8]| tail.iter().take_while(|byte| **byte >> 6 == 2).count();
        bytes = bytes.get(1..length).map_or(&[], |tail| &bytes[1 + continued(tail)..]);
        text.push(char::REPLACEMENT_CHARACTER);
    }
    text
}

/// The result of `tostring`.
pub(super) fn text(value: &JqValue) -> String {
    value.as_str().map_or_else(|_| dump(value), str::to_owned)
}

/// The result of `tojson`.
pub(super) fn dump(value: &JqValue) -> String {
    let mut json = String::new();
    write(value, &mut json);
    json
}

fn write(value: &JqValue, json: &mut String) {
    match value {
        JqValue::Null => json.push_str("null"),
        JqValue::Bool(value) => json.push_str(&value.to_string()),
        JqValue::Number(value) => json.push_str(&number(*value)),
        JqValue::String(text) => {
            json.push_str(&serde_json::json!(**text).to_string().replace('\x7f', "\\u007f"));
        }
        JqValue::Array(elements) => {
            json.push('[');
            for (position, element) in elements.iter().enumerate() {
                json.extend((position > 0).then_some(','));
                write(element, json);
            }
            json.push(']');
        }
        JqValue::Object(members) => {
            json.push('{');
            for (position, (key, member)) in members.iter().enumerate() {
                json.extend((position > 0).then_some(','));
                write(&JqValue::String(key.clone()), json);
                json.push(':');
                write(member, json);
            }
            json.push('}');
        }
    }
}

/// The shortest digits that identify the number. An exponent replaces more than 15 zeros after
/// them, or more than 4 before them.
fn number(value: f64) -> String {
    if value.is_nan() {
        return "null".to_owned();
    }
    let value = value.clamp(f64::MIN, f64::MAX);
    let shortest = format!("{value:e}");
    let decimals =
        shortest.split('e').next().unwrap_or_default().split('.').nth(1).map_or(0, str::len);
    // Between two equally near choices, jq and a fixed precision take the even one.
    let even = format!("{value:.decimals$e}");
    let scientific = if even.parse() == Ok(value) { even } else { shortest };
    let (mantissa, exponent) = scientific.split_once('e').unwrap_or_default();
    let exponent: isize = exponent.parse().unwrap_or_default();
    match exponent - decimals as isize {
        zeros if zeros > 15 || exponent < -4 => format!("{mantissa}e{exponent:+03}"),
        zeros @ ..0 => format!("{value:.*}", zeros.unsigned_abs()),
        zeros => mantissa.replace('.', "") + &"0".repeat(zeros.unsigned_abs()),
    }
}

//! A string type that shares its bytes. It avoids copying message bodies out of requests and out of
//! the log.

use std::borrow::Cow;
use std::cell::RefCell;
use std::fmt;

use bytes::Bytes;
use http::HeaderValue;
use serde::de::{Deserialize, Deserializer, Visitor};
use serde::ser::{Error as _, Serialize, Serializer};

/// Error messages quote the client's values, and escaping can make those six times as long.
const MESSAGE_BYTES_MAX: usize = 16 << 10;

thread_local! {
    /// The body of the request that this thread reads.
    static REQUEST: RefCell<Bytes> = const { RefCell::new(Bytes::new()) };
}

/// UTF-8 text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SharedText(pub Bytes);

/// Runs a parser over a request body. A [`SharedText`] without escapes shares the body's memory.
/// Other strings are copied.
pub(crate) fn with_request_body<T>(request: &Bytes, read: impl FnOnce() -> T) -> T {
    REQUEST.set(request.clone());
    let value = read();
    REQUEST.set(Bytes::new());
    value
}

impl From<String> for SharedText {
    fn from(text: String) -> SharedText {
        SharedText(text.into())
    }
}

impl Serialize for SharedText {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let text =
            std::str::from_utf8(&self.0).map_err(|_| S::Error::custom("text is not UTF-8"))?;
        serializer.serialize_str(text)
    }
}

impl<'de> Deserialize<'de> for SharedText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<SharedText, D::Error> {
        deserializer.deserialize_string(TextVisitor)
    }
}

struct TextVisitor;

impl<'de> Visitor<'de> for TextVisitor {
    type Value = SharedText;

    /// Uses the same wording as `String`.
    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string")
    }

    fn visit_borrowed_str<E>(self, text: &'de str) -> Result<SharedText, E> {
        let part = text.as_bytes();
        let shared = REQUEST.with_borrow(|request| {
            let (whole, range) = (request.as_ptr_range(), part.as_ptr_range());
            let is_inside = whole.start <= range.start && range.end <= whole.end;
            is_inside.then(|| request.slice_ref(part))
        });
        Ok(SharedText(shared.unwrap_or_else(|| Bytes::copy_from_slice(part))))
    }

    fn visit_str<E>(self, text: &str) -> Result<SharedText, E> {
        Ok(text.to_owned().into())
    }

    fn visit_string<E>(self, text: String) -> Result<SharedText, E> {
        Ok(text.into())
    }
}

/// Like [`HeaderValue::to_str`], but faster. `http` has already rejected control characters.
pub(crate) fn header_text(value: &HeaderValue) -> Option<&str> {
    std::str::from_utf8(value.as_bytes()).ok().filter(|text| text.is_ascii())
}

/// An error message, cut if it is too long.
pub(crate) fn truncate_message(message: Cow<'static, str>) -> Cow<'static, str> {
    if message.len() > MESSAGE_BYTES_MAX {
        format!("{}...", prefix(&message, MESSAGE_BYTES_MAX)).into()
    } else {
        message
    }
}

/// The start of a string: at most `bytes_max` bytes, in whole characters.
pub fn prefix(text: &str, bytes_max: usize) -> &str {
    let end = (0..=bytes_max.min(text.len())).rfind(|end| text.is_char_boundary(*end));
    &text[..end.unwrap_or(0)]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(request: &Bytes) -> SharedText {
        with_request_body(request, || serde_json::from_slice(request).unwrap())
    }

    #[test]
    fn text_without_escapes_is_a_part_of_the_request() {
        let request = Bytes::from_static(r#"  "één body" "#.as_bytes());
        let text = read(&request);
        assert_eq!(text.0, "één body");
        assert!(request.as_ptr_range().contains(&text.0.as_ptr()));

        let escaped = Bytes::from_static(br#""one\n\u00e9""#);
        assert_eq!(read(&escaped).0, "one\né");
    }

    #[test]
    fn text_from_elsewhere_is_copied() {
        let request = Bytes::from_static(b"another request");
        let text: SharedText =
            with_request_body(&request, || serde_json::from_str(r#""body""#).unwrap());
        assert_eq!(text.0, "body");
        let text: SharedText = serde_json::from_str(r#""body""#).unwrap();
        assert_eq!(text.0, "body");
    }
}

//! The canonical request: the form of a request that its signature covers.

use std::borrow::Cow;

use http::HeaderMap;
use http::header::AsHeaderName;
use http::request::Parts;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, percent_encode};

use crate::text::header_text;

/// Everything except the unreserved characters of RFC 3986.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
const ESCAPED_IN_PATH: &AsciiSet = &ESCAPED.remove(b'/');

/// The parts of a request's head that a signature can cover.
#[derive(Clone, Copy)]
pub struct SignedHead<'a> {
    /// Such as `POST`.
    pub method: &'a str,
    /// The URL's host and port. HTTP/2 sends them instead of the header `Host`.
    pub authority: Option<&'a str>,
    /// The path as it was sent.
    pub path: &'a str,
    /// The URL's query as it was sent, or empty.
    pub query: &'a str,
    /// All headers.
    pub headers: &'a HeaderMap,
    /// Whether the path is normalized and encoded a second time. True for all services but S3.
    pub normalizes_path: bool,
}

impl<'a> From<&'a Parts> for SignedHead<'a> {
    fn from(parts: &'a Parts) -> SignedHead<'a> {
        SignedHead {
            method: parts.method.as_str(),
            authority: parts.uri.authority().map(|authority| authority.as_str()),
            path: parts.uri.path(),
            query: parts.uri.query().unwrap_or_default(),
            headers: &parts.headers,
            normalizes_path: true,
        }
    }
}

impl<'a> SignedHead<'a> {
    /// The session token, from its header or from a presigned URL.
    pub fn session_token(&self) -> Option<Cow<'a, str>> {
        let token = self.header(super::TOKEN_HEADER).map(Cow::Borrowed);
        token.or_else(|| self.parameter(super::TOKEN)).filter(|token| !token.is_empty())
    }

    pub(super) fn header(&self, name: impl AsHeaderName) -> Option<&'a str> {
        header_text(self.headers.get(name)?)
    }

    pub(super) fn parameter(&self, name: &str) -> Option<Cow<'a, str>> {
        let (_, value) = self.parameters().find(|(key, _)| *key == name)?;
        percent_decode_str(value).decode_utf8().ok()
    }

    fn parameters(&self) -> impl Iterator<Item = (&'a str, &'a str)> + use<'a> {
        let pairs = self.query.split('&').filter(|pair| !pair.is_empty());
        pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")))
    }

    /// The canonical request, without the query parameters in `omitted`.
    pub(super) fn canonical(
        &self,
        signed_headers: &str,
        omitted: &[&str],
        payload: &str,
    ) -> Vec<u8> {
        let mut out = Vec::with_capacity(768);
        for line in [self.method, &self.canonical_path(), &self.canonical_query(omitted)] {
            out.extend_from_slice(line.as_bytes());
            out.push(b'\n');
        }
        for name in signed_headers.split(';') {
            self.write_header(name, &mut out);
        }
        for line in [signed_headers, payload] {
            out.push(b'\n');
            out.extend_from_slice(line.as_bytes());
        }
        out
    }

    fn canonical_path(&self) -> Cow<'a, str> {
        if matches!(self.path, "" | "/") {
            return "/".into();
        }
        if !self.normalizes_path {
            let decoded: Vec<u8> = percent_decode_str(self.path).collect();
            return percent_encode(&decoded, ESCAPED_IN_PATH).to_string().into();
        }
        let mut segments = Vec::new();
        for segment in self.path.split('/') {
            match segment {
                "" | "." => {}
                ".." => drop(segments.pop()),
                _ => segments.push(segment),
            }
        }
        if self.path.ends_with('/') {
            segments.push("");
        }
        format!("/{}", percent_encode(segments.join("/").as_bytes(), ESCAPED_IN_PATH)).into()
    }

    fn canonical_query(&self, omitted: &[&str]) -> String {
        // Forms read `+` as a space, so the signature must do the same.
        let encode = |text: &str| {
            let decoded: Vec<u8> = percent_decode_str(&text.replace('+', " ")).collect();
            percent_encode(&decoded, ESCAPED).to_string()
        };
        let pairs = self.parameters().filter(|(name, _)| !omitted.contains(name));
        let mut pairs = Vec::from_iter(pairs.map(|(name, value)| [encode(name), encode(value)]));
        pairs.sort_unstable();
        Vec::from_iter(pairs.iter().map(|pair| pair.join("="))).join("&")
    }

    /// Writes a header's line: values joined by commas, with each run of spaces reduced to one.
    fn write_header(&self, name: &str, out: &mut Vec<u8>) {
        out.extend_from_slice(name.as_bytes());
        out.push(b':');
        if name == "host" && !self.headers.contains_key(http::header::HOST) {
            out.extend_from_slice(self.authority.unwrap_or_default().as_bytes());
        }
        for (index, value) in self.headers.get_all(name).iter().enumerate() {
            out.extend((index > 0).then_some(b','));
            let words = value.as_bytes().split(u8::is_ascii_whitespace);
            for (index, word) in words.filter(|word| !word.is_empty()).enumerate() {
                out.extend((index > 0).then_some(b' '));
                out.extend_from_slice(word);
            }
        }
        out.push(b'\n');
    }
}

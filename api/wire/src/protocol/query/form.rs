//! A form as a tree: `a.1.b=x` is the value `x` at the end of the path `a`, `1`, `b`.
//!
//! The tree is never built. The pairs are sorted by key, so a subtree is a slice of them.

use std::borrow::Cow;

use percent_encoding::percent_decode;

use super::QueryError;
use crate::parsing::budget;

/// A key has at most this many parts. The deepest one in any model is the name of a metric's
/// dimension in Auto Scaling's `PredictiveScalingConfiguration`.
const PARTS_MAX: usize = 14;
/// The memory that a pair takes: its slot, and as much for sorting or for its node later.
const PAIR_BYTES: usize = 2 * size_of::<Pair<'static>>();

/// The pairs of a form, undecoded keys and values split at `&` and `=`.
fn pairs(form: &[u8]) -> impl Iterator<Item = (&[u8], &[u8])> {
    form.split(|&b| b == b'&').filter(|pair| !pair.is_empty()).map(|pair| {
        match pair.iter().position(|&b| b == b'=') {
            Some(at) => (&pair[..at], &pair[at + 1..]),
            None => (pair, &[][..]),
        }
    })
}

/// The character set of a form.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::protocol) enum Charset {
    /// The character set of all SDKs.
    #[default]
    Utf8,
    /// ISO 8859-1, whose bytes are the first characters of Unicode.
    Latin1,
}

/// Decodes a key or a value. Returns `None` if it is invalid in that charset.
fn decode(bytes: &[u8], charset: Charset) -> Option<Cow<'_, str>> {
    let spaced = bytes.contains(&b'+').then(|| {
        let spaced = bytes.iter().map(|&b| if b == b'+' { b' ' } else { b });
        spaced.collect::<Vec<u8>>()
    });
    match (spaced, charset) {
        (None, Charset::Utf8) => percent_decode(bytes).decode_utf8().ok(),
        (Some(spaced), Charset::Utf8) => {
            let text = percent_decode(&spaced).decode_utf8().ok()?;
            Some(Cow::Owned(text.into_owned()))
        }
        (spaced, Charset::Latin1) => {
            let decoded = percent_decode(spaced.as_deref().unwrap_or(bytes));
            Some(Cow::Owned(decoded.map(char::from).collect()))
        }
    }
}

/// The value of a key that has no dots.
pub(in crate::protocol) fn value_of<'a>(form: &'a [u8], key: &str) -> Option<Cow<'a, str>> {
    pairs(form)
        .find(|(name, _)| *name == key.as_bytes())
        .and_then(|(_, value)| decode(value, Charset::Utf8))
}

/// All values of a key. One that is not UTF-8 becomes U+FFFD, so that it does not count as absent.
pub(in crate::protocol) fn values_of<'a>(
    form: &'a [u8],
    key: &'a str,
) -> impl Iterator<Item = Cow<'a, str>> {
    let named = pairs(form).filter(move |(name, _)| *name == key.as_bytes());
    named.map(|(_, value)| decode(value, Charset::Utf8).unwrap_or("\u{fffd}".into()))
}

/// A key and its value, decoded.
type Pair<'a> = (Cow<'a, str>, Cow<'a, str>);

/// The pairs of a form.
#[derive(Debug, Default)]
pub(in crate::protocol) struct QueryForm<'a>(Vec<Pair<'a>>);

impl<'a> QueryForm<'a> {
    /// Adds the pairs of one form; the first value of a key counts.
    pub(in crate::protocol) fn read(
        &mut self,
        form: &'a [u8],
        charset: Charset,
    ) -> Result<(), QueryError> {
        let not_utf8 =
            |subject: &str| QueryError::malformed(format_args!("The {subject} is not UTF-8."));
        for (key, value) in pairs(form) {
            if !budget::charge(PAIR_BYTES) {
                return Err(QueryError(budget::too_many_values()));
            }
            let key = decode(key, charset).ok_or_else(|| not_utf8("name of a parameter"))?;
            let value = decode(value, charset);
            let value = value.ok_or_else(|| not_utf8(&format!("value of the parameter {key}")))?;
            if key.split('.').nth(PARTS_MAX).is_some() {
                return Err(QueryError::malformed("a key of the form has too many parts"));
            }
            self.0.push((key, value));
        }
        Ok(())
    }

    /// Sets a member unless it already has a non-empty value.
    pub(in crate::protocol) fn imply(&mut self, member: &'a str, value: &'a str) {
        match self.0.iter_mut().find(|(key, _)| key == member) {
            Some((_, given)) if given.is_empty() => *given = value.into(),
            Some(_) => {}
            None => self.0.push((member.into(), value.into())),
        }
    }

    /// The root of the tree.
    pub(in crate::protocol) fn root(&mut self) -> FormNode<'_> {
        // A stable sort keeps the first value of a key first.
        self.0.sort_by(|left, right| left.0.cmp(&right.0));
        FormNode { value: None, below: &self.0, path_bytes: 0 }
    }
}

/// A node of the tree that a form's dotted keys make.
#[derive(Clone, Copy, Debug)]
pub(in crate::protocol) struct FormNode<'a> {
    pub(super) value: Option<&'a str>,
    /// The sorted pairs whose keys continue this node's path.
    below: &'a [Pair<'a>],
    /// The length of the prefix that these keys share, with its final dot.
    path_bytes: usize,
}

impl<'a> FormNode<'a> {
    /// The child of this name, if a key leads to it or through it.
    pub(super) fn child(&self, name: &str) -> Option<FormNode<'a>> {
        let start = self.below.partition_point(|pair| self.rest(pair) < name);
        let named = &self.below[start..];
        let named = &named[..named.partition_point(|pair| self.rest(pair).starts_with(name))];
        // The byte after the name sorts these. It is a dot for the keys below the child.
        let next = |pair: &Pair<'_>| self.rest(pair).as_bytes().get(name.len()).copied();
        let own = named.first().filter(|pair| next(pair).is_none());
        let start = named.partition_point(|pair| next(pair) < Some(b'.'));
        let end = named.partition_point(|pair| next(pair) <= Some(b'.'));
        (own.is_some() || start < end).then(|| FormNode {
            value: own.map(|(_, value)| value.as_ref()),
            below: &named[start..end],
            path_bytes: self.path_bytes + name.len() + 1,
        })
    }

    /// The children whose names are numbers, in the numbers' order.
    pub(super) fn numbered(&self) -> Vec<FormNode<'a>> {
        let names = self.below.iter().filter_map(|pair| self.rest(pair).split('.').next());
        let names = names.filter_map(|name| Some((name.parse().ok()?, name)));
        let mut names: Vec<(u32, &str)> = names.collect();
        names.sort_unstable();
        names.dedup();
        names.into_iter().filter_map(|(_, name)| self.child(name)).collect()
    }

    /// All values below this node, each with the rest of its key.
    pub(super) fn descendants(&self) -> Vec<(&'a str, &'a str)> {
        let below: &'a [Pair<'a>] = self.below;
        let mut all = Vec::from_iter(below.iter().map(|pair| (self.rest(pair), &*pair.1)));
        all.dedup_by_key(|(key, _)| *key);
        all
    }

    /// The part of a pair's key after this node's path.
    fn rest<'p>(&self, pair: &'p Pair<'_>) -> &'p str {
        &pair.0[self.path_bytes..]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_that_share_a_prefix_stay_apart() {
        let mut form = QueryForm::default();
        let pairs = b"a.10=ten&ab=other&a-=dash&a.2.x=two&a=first&a.2-=no&a=second&a.2.y=&a.1=one";
        form.read(pairs, Charset::Utf8).unwrap();
        let root = form.root();
        let list = root.child("a").unwrap();
        assert_eq!(list.value, Some("first"));
        let items = list.numbered();
        let values: Vec<_> = items.iter().map(|item| item.value).collect();
        assert_eq!(values, [Some("one"), None, Some("ten")]);
        assert_eq!(items[1].child("x").unwrap().value, Some("two"));
        assert!(root.child("").is_none() && root.child("abc").is_none());
    }
}

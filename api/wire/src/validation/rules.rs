//! The constraints that a model can put on a value: one [`ShapeRule`] for each kind of shape.

use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::marker::PhantomData;

use super::Validate;
use super::enumeration::Enumeration;
use super::violations::{MemberPath, Violations};
use crate::integer::WireInteger;
use crate::number::WireFloat;
use crate::types::Blob;

/// The constraints of one shape.
pub trait ShapeRule {
    /// The value as it is decoded.
    type Unchecked;
    /// The value as a handler gets it.
    type Valid;

    /// Adds the value's violations. The result means nothing if there are some.
    fn check(
        &self,
        value: Self::Unchecked,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<Self::Valid>;

    /// Whether a value counts as missing, as an empty number in a form does.
    fn is_blank(_: &Self::Unchecked) -> bool {
        false
    }

    /// The value if it is a string. Violations of lists and maps show their strings.
    fn as_str(_: &Self::Unchecked) -> Option<&str> {
        None
    }

    /// All constraints of a string shape, if `value` breaks one. AWS reports that for the list or
    /// map, and not for the item.
    fn constraints_if_broken(&self, _: &Self::Unchecked) -> Option<String> {
        None
    }
}

/// Inclusive bounds of a length.
#[derive(Clone, Copy)]
struct Length(usize, usize);

impl Length {
    #[inline]
    fn check(
        self,
        length: usize,
        value: &dyn Display,
        at: &MemberPath,
        violations: &mut Violations,
    ) {
        if length < self.0 {
            violations.broken(at, value, &at_least("length", self.0));
        } else if length > self.1 {
            violations.broken(at, value, &at_most("length", self.1));
        }
    }
}

fn at_least(subject: &str, min: impl Display) -> String {
    format!("Member must have {subject} greater than or equal to {min}")
}

fn at_most(subject: &str, max: impl Display) -> String {
    format!("Member must have {subject} less than or equal to {max}")
}

/// A value that is formatted only if a violation shows it.
struct Lazy<F>(F);

impl<F: Fn() -> String> Display for Lazy<F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0())
    }
}

/// A string. Its length counts characters.
pub struct TextRule {
    length: Length,
    /// The pattern as messages show it.
    pattern: Option<&'static str>,
    matches: fn(&str) -> bool,
}

impl TextRule {
    /// Any string of `min` to `max` characters.
    pub const fn new(min: usize, max: usize) -> TextRule {
        TextRule { length: Length(min, max), pattern: None, matches: |_| true }
    }

    /// Adds a pattern: how messages show it, and what tests a whole string against it.
    pub const fn pattern(mut self, shown: &'static str, matches: fn(&str) -> bool) -> TextRule {
        self.pattern = Some(shown);
        self.matches = matches;
        self
    }

    fn pattern_constraint(&self) -> Option<String> {
        let pattern = self.pattern?;
        Some(format!("Member must satisfy regular expression pattern: {pattern}"))
    }
}

/// A matcher for [`TextRule::pattern`]. Its expression is compiled on first use.
#[macro_export]
macro_rules! regex {
    ($expression:literal) => {
        |string| {
            use $crate::validation::Regex;
            static REGEX: std::sync::LazyLock<Regex> = std::sync::LazyLock::new(|| {
                Regex::new($expression).expect("the generator has compiled this expression")
            });
            REGEX.is_match(string)
        }
    };
}

pub use crate::regex;

impl ShapeRule for TextRule {
    type Unchecked = String;
    type Valid = String;

    #[inline]
    fn check(&self, value: String, at: &MemberPath, violations: &mut Violations) -> Option<String> {
        if !(self.matches)(&value) {
            violations.broken(at, &value, &self.pattern_constraint().unwrap_or_default());
        }
        self.length.check(value.chars().count(), &value, at, violations);
        Some(value)
    }

    fn as_str(value: &String) -> Option<&str> {
        Some(value)
    }

    fn constraints_if_broken(&self, value: &String) -> Option<String> {
        let Length(min, max) = self.length;
        if (min..=max).contains(&value.chars().count()) && (self.matches)(value) {
            return None;
        }
        let max = (max < usize::MAX).then(|| at_most("length", max));
        let all = [max, Some(at_least("length", min)), self.pattern_constraint()];
        Some(all.into_iter().flatten().collect::<Vec<_>>().join(", "))
    }
}

/// A string that is a value of `E`.
pub struct EnumRule<E>(PhantomData<E>);

impl<E: Enumeration> EnumRule<E> {
    /// The rule has no parameters.
    pub const RULE: EnumRule<E> = EnumRule(PhantomData);

    fn constraint() -> String {
        let names: Vec<&str> = E::ALL.iter().map(|value| value.name()).collect();
        format!("Member must satisfy enum value set: [{}]", names.join(", "))
    }
}

impl<E: Enumeration> ShapeRule for EnumRule<E> {
    type Unchecked = String;
    type Valid = E;

    fn check(&self, value: String, at: &MemberPath, violations: &mut Violations) -> Option<E> {
        let parsed = E::parse(&value);
        if parsed.is_none() {
            violations.broken(at, &value, &Self::constraint());
        }
        parsed
    }

    fn as_str(value: &String) -> Option<&str> {
        Some(value)
    }

    fn constraints_if_broken(&self, value: &String) -> Option<String> {
        E::parse(value).is_none().then(Self::constraint)
    }
}

/// An integer between two inclusive bounds.
pub struct IntegerRule<T>(pub T, pub T);

impl<T: Copy + Display + Into<i128> + TryFrom<i64>> ShapeRule for IntegerRule<T> {
    type Unchecked = WireInteger;
    type Valid = T;

    fn check(&self, value: WireInteger, at: &MemberPath, violations: &mut Violations) -> Option<T> {
        let value = value.get()?;
        check_range(i128::from(value), (self.0.into(), self.1.into()), at, violations);
        T::try_from(value).ok()
    }

    fn is_blank(value: &WireInteger) -> bool {
        value.get().is_none()
    }
}

/// A floating-point number between two inclusive bounds, which may be infinite.
pub struct DoubleRule(pub f64, pub f64);

impl ShapeRule for DoubleRule {
    type Unchecked = WireFloat;
    type Valid = f64;

    fn check(
        &self,
        WireFloat(value): WireFloat,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<f64> {
        check_range(value, (self.0, self.1), at, violations);
        Some(value)
    }
}

/// NaN is in no range.
fn check_range<T: Copy + Display + PartialOrd>(
    value: T,
    (min, max): (T, T),
    at: &MemberPath,
    violations: &mut Violations,
) {
    if value > max {
        violations.broken(at, &value, &at_most("value", max));
    } else if !(min..).contains(&value) {
        violations.broken(at, &value, &at_least("value", min));
    }
}

/// A blob with inclusive bounds of its length in bytes.
pub struct BlobRule(pub usize, pub usize);

impl ShapeRule for BlobRule {
    type Unchecked = Blob;
    type Valid = Blob;

    #[inline]
    fn check(&self, value: Blob, at: &MemberPath, violations: &mut Violations) -> Option<Blob> {
        let bytes = value.0.len();
        let shown = Lazy(|| format!("java.nio.HeapByteBuffer[pos=0 lim={bytes} cap={bytes}]"));
        Length(self.0, self.1).check(bytes, &shown, at, violations);
        Some(value)
    }
}

/// A value that has no constraints: a boolean or a timestamp.
pub struct AnyRule<T>(PhantomData<T>);

impl<T> AnyRule<T> {
    /// The rule has no parameters.
    pub const RULE: AnyRule<T> = AnyRule(PhantomData);
}

impl<T> ShapeRule for AnyRule<T> {
    type Unchecked = T;
    type Valid = T;

    fn check(&self, value: T, _: &MemberPath, _: &mut Violations) -> Option<T> {
        Some(value)
    }
}

/// A structure inside a request.
pub struct StructureRule<T>(PhantomData<T>);

impl<T> StructureRule<T> {
    /// The rule has no parameters.
    pub const RULE: StructureRule<T> = StructureRule(PhantomData);
}

impl<T: Validate> ShapeRule for StructureRule<T> {
    type Unchecked = T::Unchecked;
    type Valid = T;

    fn check(
        &self,
        value: T::Unchecked,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<T> {
        T::validate(value, at, violations)
    }
}

/// A list: the rule of its items, and the inclusive bounds of their number.
pub struct ListRule<R>(pub R, pub usize, pub usize);

impl<R: ShapeRule> ShapeRule for ListRule<R> {
    type Unchecked = Vec<R::Unchecked>;
    type Valid = Vec<R::Valid>;

    fn check(
        &self,
        items: Self::Unchecked,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<Self::Valid> {
        let ListRule(rule, min, max) = self;
        let shown = Lazy(|| match items.iter().map(R::as_str).collect::<Option<Vec<_>>>() {
            Some(strings) => format!("[{}]", strings.join(", ")),
            // AWS lists the Java class of each item here.
            None => format!("[{} {}]", items.len(), at.name()),
        });
        let broken = items.iter().find_map(|item| rule.constraints_if_broken(item));
        if let Some(constraints) = &broken {
            violations.broken(at, &shown, &must_satisfy("Member", constraints));
        }
        Length(*min, *max).check(items.len(), &shown, at, violations);
        let check = |(index, item): (usize, _)| {
            let number = index + 1;
            rule.check(item, &at.item(&number), violations)
        };
        // This reuses the list's allocation where the sizes of the items allow it.
        let valid = || items.into_iter().enumerate().filter_map(check).collect();
        broken.is_none().then(valid)
    }
}

/// A map: the rules of its keys and its values, and the inclusive bounds of their number.
pub struct MapRule<K, V>(pub K, pub V, pub usize, pub usize);

impl<K: ShapeRule<Unchecked = String, Valid: Ord>, V: ShapeRule> ShapeRule for MapRule<K, V> {
    type Unchecked = BTreeMap<String, V::Unchecked>;
    type Valid = BTreeMap<K::Valid, V::Valid>;

    fn check(
        &self,
        map: Self::Unchecked,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<Self::Valid> {
        let MapRule(key_rule, value_rule, min, max) = self;
        let shown = Lazy(|| {
            let pair = |(key, value)| format!("{key}={}", V::as_str(value).unwrap_or("..."));
            format!("{{{}}}", map.iter().map(pair).collect::<Vec<_>>().join(", "))
        });
        let keys = map.keys().find_map(|key| key_rule.constraints_if_broken(key));
        let values = map.values().find_map(|value| value_rule.constraints_if_broken(value));
        for (subject, broken) in [("Map keys", &keys), ("Map value", &values)] {
            if let Some(constraints) = broken {
                violations.broken(at, &shown, &must_satisfy(subject, constraints));
            }
        }
        Length(*min, *max).check(map.len(), &shown, at, violations);
        let check = |(key, value): (String, _)| {
            let value = value_rule.check(value, &at.item(&key), violations)?;
            Some((key_rule.check(key, at, violations)?, value))
        };
        let valid = || map.into_iter().filter_map(check).collect();
        keys.or(values).is_none().then(valid)
    }
}

fn must_satisfy(subject: &str, constraints: &str) -> String {
    format!("{subject} must satisfy constraint: [{constraints}]")
}

//! The Rust types of a shape, and the rule of `api_wire::validation` that checks it.

use anyhow::Result;

use crate::model::{Shape, ShapeKind, ShapeMember};
use crate::service::{ServiceDefinition, Side};
use crate::{names, pattern};

impl ServiceDefinition {
    /// The name of a structure or an enum.
    pub(crate) fn type_name(&self, shape: &str) -> String {
        names::pascal(self.own_name(shape))
    }

    /// The name of the constant that holds a shape's rule.
    pub(crate) fn rule_name(&self, shape: &str) -> String {
        names::constant(self.own_name(shape))
    }

    fn own_name<'a>(&'a self, shape: &'a str) -> &'a str {
        let renamed = self.overrides(shape).and_then(|own| own.rename.as_deref());
        renamed.unwrap_or(shape)
    }

    /// The type that handlers see for `name` inside `parent`.
    pub(crate) fn valid_type(&self, parent: &str, name: &str) -> String {
        if let Some(own) = self.shape_type(Side::Response, parent, name) {
            return own.to_owned();
        }
        self.generated_type(name)
    }

    fn generated_type(&self, name: &str) -> String {
        let shape = self.shape(name);
        let inner = || list(shape.children().map(|child| self.valid_type(name, child)));
        match shape.kind {
            ShapeKind::Structure => self.type_name(name),
            ShapeKind::String if !shape.values.is_empty() => self.type_name(name),
            ShapeKind::String => "String".into(),
            ShapeKind::List => format!("Vec<{}>", inner()),
            ShapeKind::Map => format!("std::collections::BTreeMap<{}>", inner()),
            ShapeKind::Blob => "api_wire::types::Blob".into(),
            ShapeKind::Boolean => "bool".into(),
            ShapeKind::Integer | ShapeKind::Long => integer_type(shape).into(),
            ShapeKind::Float | ShapeKind::Double => "f64".into(),
            ShapeKind::Timestamp => "api_wire::timestamp::Timestamp".into(),
        }
    }

    /// The type into which a request's value is decoded.
    pub(crate) fn unchecked_type(&self, name: &str) -> String {
        if let Some(own) = self.shape_type(Side::Request, name, name) {
            return own.to_owned();
        }
        let shape = self.shape(name);
        let inner = || list(shape.children().map(|child| self.unchecked_type(child)));
        match shape.kind {
            ShapeKind::String => "String".into(),
            ShapeKind::List => format!("Vec<{}>", inner()),
            ShapeKind::Map => format!("std::collections::BTreeMap<{}>", inner()),
            ShapeKind::Integer | ShapeKind::Long => "api_wire::integer::WireInteger".into(),
            ShapeKind::Float | ShapeKind::Double => "api_wire::number::WireFloat".into(),
            _ => self.generated_type(name),
        }
    }

    /// The type of a shape's rule.
    pub(crate) fn rule_type(&self, name: &str) -> String {
        let (shape, valid) = (self.shape(name), self.generated_type(name));
        let inner = || list(shape.children().map(|child| self.rule_type(child)));
        match shape.kind {
            ShapeKind::Structure => format!("StructureRule<super::{valid}>"),
            ShapeKind::String if !shape.values.is_empty() => format!("EnumRule<super::{valid}>"),
            ShapeKind::String => "TextRule".into(),
            ShapeKind::List => format!("ListRule<{}>", inner()),
            ShapeKind::Map => format!("MapRule<{}>", inner()),
            ShapeKind::Blob => "BlobRule".into(),
            ShapeKind::Boolean | ShapeKind::Timestamp => format!("AnyRule<{valid}>"),
            ShapeKind::Integer | ShapeKind::Long => format!("IntegerRule<{valid}>"),
            ShapeKind::Float | ShapeKind::Double => "DoubleRule".into(),
        }
    }

    /// The value of a shape's rule.
    pub(crate) fn rule(&self, name: &str) -> Result<String> {
        let shape = self.shape(name);
        let inner = list(shape.children().map(|child| self.rule_name(child)));
        let length = bounds(shape, "0", "usize::MAX");
        Ok(match shape.kind {
            ShapeKind::Structure => "StructureRule::RULE".into(),
            ShapeKind::String if !shape.values.is_empty() => "EnumRule::RULE".into(),
            ShapeKind::String => format!("TextRule::new({length}){}", self.pattern(name)?),
            ShapeKind::List => format!("ListRule({inner}, {length})"),
            ShapeKind::Map => format!("MapRule({inner}, {length})"),
            ShapeKind::Blob => format!("BlobRule({length})"),
            ShapeKind::Boolean | ShapeKind::Timestamp => "AnyRule::RULE".into(),
            ShapeKind::Integer => {
                // Java's integers are signed, even where ours are not.
                let max = i32::MAX.to_string();
                format!("IntegerRule({})", bounds(shape, "i32::MIN", &max))
            }
            ShapeKind::Long => {
                format!("IntegerRule({})", bounds(shape, "i64::MIN", &i64::MAX.to_string()))
            }
            ShapeKind::Float | ShapeKind::Double => {
                let float = |bound: &Option<_>| bound.as_ref().map(|bound| format!("{bound}_f64"));
                let min = float(&shape.min).unwrap_or("f64::NEG_INFINITY".into());
                let max = float(&shape.max).unwrap_or("f64::INFINITY".into());
                format!("DoubleRule({min}, {max})")
            }
        })
    }

    fn pattern(&self, name: &str) -> Result<String> {
        let Some(pattern) = &self.shape(name).pattern else {
            return Ok(String::new());
        };
        let tested = match &self.config.region_pattern {
            Some(region) => pattern.replace(region, "[a-z][a-z0-9-]*"),
            None => pattern.clone(),
        };
        let matcher = match self.overrides(name).and_then(|own| own.matcher.clone()) {
            Some(matcher) => matcher,
            None => format!("regex!({:?})", pattern::translate(&tested)?),
        };
        Ok(format!(".pattern({pattern:?}, {matcher})"))
    }

    /// Whether a member contains its own structure other than in a list or a map, and needs a box.
    pub(crate) fn is_recursive(&self, structure: &str, member: &ShapeMember) -> bool {
        let is_inline = |parent: &str, _: &str| self.shape(parent).kind == ShapeKind::Structure;
        self.reach([member], is_inline).contains(structure)
    }

    /// Whether a value is secret, or is a list or a map of secrets.
    pub(crate) fn is_sensitive(&self, name: &str) -> bool {
        let shape = self.shape(name);
        let has_secrets = || shape.children().any(|child| self.is_sensitive(child));
        shape.sensitive || (shape.kind != ShapeKind::Structure && has_secrets())
    }

    /// Whether `Debug` must hide the members of a structure.
    pub(crate) fn has_secrets(&self, structure: &str) -> bool {
        let shape = self.shape(structure);
        shape.sensitive || shape.children().any(|child| self.is_sensitive(child))
    }

    /// Whether a structure can derive `Default`: enums and hand-written types have no default.
    pub(crate) fn has_default(&self, structure: &str) -> bool {
        let shape = self.shape(structure);
        let mut required = shape.members.iter().filter(|(name, _)| shape.requires(name));
        required.all(|(field, ShapeMember { shape: child, .. })| {
            let own = self.member_type(Side::Response, structure, field);
            let is_replaced = own.or(self.shape_type(Side::Response, structure, child)).is_some();
            !is_replaced && self.shape(child).values.is_empty() && self.has_default(child)
        })
    }
}

/// Integers are unsigned if the model allows no negative value.
fn integer_type(shape: &Shape) -> &'static str {
    match (shape.kind, shape.min.as_ref().is_some_and(|min| min.is_u64())) {
        (ShapeKind::Long, true) => "u64",
        (ShapeKind::Long, false) => "i64",
        (_, true) => "u32",
        (_, false) => "i32",
    }
}

/// The shape's `min, max`, with these for bounds that it does not have.
fn bounds(shape: &Shape, min: &str, max: &str) -> String {
    let min = shape.min.as_ref().map_or(min.to_owned(), ToString::to_string);
    let max = shape.max.as_ref().map_or(max.to_owned(), ToString::to_string);
    format!("{min}, {max}")
}

pub(crate) fn list(items: impl IntoIterator<Item = String>) -> String {
    items.into_iter().collect::<Vec<_>>().join(", ")
}

//! Tests of filter policies as subscribers see them.

mod deliveries;
mod interpreter;
mod limits;
mod random;
mod rejections;

use api_sqs::message_attributes::MessageAttribute;

use super::{FilterInput, FilterMatcher, FilterOutcome, FilterPolicy, FilterScope};

/// What a matcher with one policy says of a message. Its attributes are triples of name, type and
/// value.
fn filter(
    scope: FilterScope,
    policy: &str,
    attributes: &[(&str, &str, &str)],
    body: &str,
) -> FilterOutcome<&'static str> {
    let policy = FilterPolicy::parse(policy, scope).unwrap_or_else(|e| panic!("{policy}: {e}"));
    let attributes =
        attributes.iter().map(|(name, data_type, value)| attribute(name, data_type, value));
    FilterMatcher::new([("it", &policy)])
        .filter(&FilterInput { attributes: &attributes.collect::<Vec<_>>(), body: body.as_bytes() })
}

fn attribute(name: &str, data_type: &str, value: &str) -> MessageAttribute {
    MessageAttribute {
        name: name.to_owned(),
        data_type: data_type.to_owned(),
        value: value.to_owned().into(),
    }
}

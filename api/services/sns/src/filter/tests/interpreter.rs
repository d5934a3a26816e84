//! The rules of the documentation, written down as plainly as possible, without a thought of speed.
//!
//! Policies and messages are taken as JSON. What policies may not say is not checked.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use serde_json::Value;

/// The wanted values of each key. Keys of nested objects are joined by dots.
type Branch = BTreeMap<String, Vec<Value>>;
/// For each array around a value, which of its elements has the value.
type Indices = BTreeMap<usize, usize>;

struct Field {
    key: String,
    value: Value,
    indices: Indices,
}

/// Whether a policy matches a message.
pub(super) fn matches(policy: &Value, message: &Value) -> bool {
    let mut fields = Vec::new();
    flatten("", message, &Indices::new(), &mut 0, &mut fields);
    let branches = branches("", policy, vec![Branch::new()]);
    branches.iter().any(|branch| {
        let conditions = branch.iter().collect::<Vec<_>>();
        hold(&conditions, &fields, &Indices::new())
    })
}

fn join(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") }
}

fn flatten(
    path: &str,
    value: &Value,
    indices: &Indices,
    arrays: &mut usize,
    fields: &mut Vec<Field>,
) {
    match value {
        Value::Object(members) => {
            for (key, value) in members {
                flatten(&join(path, key), value, indices, arrays, fields);
            }
        }
        Value::Array(elements) => {
            *arrays += 1;
            let array = *arrays;
            for (index, element) in elements.iter().enumerate() {
                let mut indices = indices.clone();
                if element.is_object() || element.is_array() {
                    indices.insert(array, index);
                }
                flatten(path, element, &indices, arrays, fields);
            }
        }
        _ => fields.push(Field {
            key: path.to_owned(),
            value: value.clone(),
            indices: indices.clone(),
        }),
    }
}

fn branches(path: &str, policy: &Value, mut before: Vec<Branch>) -> Vec<Branch> {
    for (key, value) in policy.as_object().unwrap() {
        before = match value {
            Value::Array(objects) if key == "$or" => {
                let each = objects.iter().map(|object| branches(path, object, before.clone()));
                each.flatten().collect()
            }
            Value::Array(wanted) => {
                for branch in &mut before {
                    branch.insert(join(path, key), wanted.clone());
                }
                before
            }
            _ => branches(&join(path, key), value, before),
        };
    }
    before
}

/// Whether conditions hold together with those that chose these elements of arrays.
fn hold(conditions: &[(&String, &Vec<Value>)], fields: &[Field], chosen: &Indices) -> bool {
    let Some(((key, wanted), rest)) = conditions.split_first() else {
        return true;
    };
    let agrees = |field: &&Field| {
        let mut common = field.indices.iter().filter(|(array, _)| chosen.contains_key(array));
        field.key == **key && common.all(|(array, index)| chosen[array] == *index)
    };
    let found = || fields.iter().filter(agrees);
    wanted.iter().any(|wanted| {
        if wanted["exists"] == false {
            return found().next().is_none() && hold(rest, fields, chosen);
        }
        found().filter(|field| accepts(wanted, &field.value)).any(|field| {
            let mut chosen = chosen.clone();
            chosen.extend(&field.indices);
            hold(rest, fields, &chosen)
        })
    })
}

fn accepts(wanted: &Value, value: &Value) -> bool {
    let Some((operator, operand)) = wanted.as_object().and_then(|members| members.iter().next())
    else {
        return equal(wanted, value);
    };
    let text = value.as_str();
    match operator.as_str() {
        "exists" => !value.is_null(),
        "anything-but" => match operand {
            Value::Array(values) => !values.iter().any(|wanted| equal(wanted, value)),
            Value::Object(inner) => {
                let (operator, texts) = inner.iter().next().unwrap();
                let texts = texts.as_array().unwrap();
                !texts.iter().any(|text| accepts(&serde_json::json!({ operator: text }), value))
            }
            _ => !equal(operand, value),
        },
        "numeric" => value.as_f64().is_some_and(|value| {
            operand.as_array().unwrap().chunks(2).all(|term| {
                let bound = term[1].as_f64().unwrap();
                match term[0].as_str().unwrap() {
                    "=" => value == bound,
                    "<" => value < bound,
                    "<=" => value <= bound,
                    ">" => value > bound,
                    _ => value >= bound,
                }
            })
        }),
        "cidr" => {
            let (network, bits) = operand.as_str().unwrap().split_once('/').unwrap();
            let mask = !(u32::MAX >> bits.parse::<u32>().unwrap());
            let network = u32::from(network.parse::<Ipv4Addr>().unwrap());
            let address = text.and_then(|text| text.parse::<Ipv4Addr>().ok());
            address.is_some_and(|address| u32::from(address) & mask == network & mask)
        }
        _ => text.is_some_and(|text| {
            let Some(inner) = operand.get("equals-ignore-case") else {
                return fits(operator, operand.as_str().unwrap(), text);
            };
            let inner = inner.as_str().unwrap().to_lowercase();
            fits(operator, &inner, &text.to_lowercase())
        }),
    }
}

fn fits(operator: &str, wanted: &str, text: &str) -> bool {
    match operator {
        "prefix" => text.starts_with(wanted),
        "suffix" => text.ends_with(wanted),
        "equals-ignore-case" => text.to_lowercase() == wanted.to_lowercase(),
        "wildcard" => match wanted.chars().next() {
            None => text.is_empty(),
            Some('*') => {
                let mut ends = text.char_indices().map(|(at, _)| at).chain([text.len()]);
                ends.any(|at| fits(operator, &wanted[1..], &text[at..]))
            }
            Some(first) => {
                let length = first.len_utf8();
                text.starts_with(first) && fits(operator, &wanted[length..], &text[length..])
            }
        },
        _ => panic!("{operator}"),
    }
}

fn equal(wanted: &Value, value: &Value) -> bool {
    match (wanted.as_f64(), value.as_f64()) {
        (Some(wanted), Some(value)) => wanted == value,
        _ => wanted == value,
    }
}

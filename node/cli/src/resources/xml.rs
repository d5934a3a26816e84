//! The XML of a bucket's notifications and tags.

use node_client::{elements, text};
use quick_xml::escape::escape;
use serde_json::{Value, json};

use super::schema::{items, members};

/// The element for each service's destinations.
const DESTINATIONS: [(&str, &str); 3] =
    [("sqs", "Queue"), ("sns", "Topic"), ("lambda", "CloudFunction")];

pub(super) fn element(name: &str, content: &str) -> String {
    format!("<{name}>{content}</{name}>")
}

fn leaf(name: &str, value: &str) -> String {
    element(name, &escape(value))
}

/// The contents of all elements with a name. In S3's replies, only the root has attributes.
fn contents<'a>(xml: &'a str, name: &str) -> Vec<&'a str> {
    let (open, close) = (format!("<{name}>"), format!("</{name}>"));
    xml.split(&open).skip(1).filter_map(|rest| Some(rest.split_once(&close)?.0)).collect()
}

pub(super) fn texts(xml: &str, name: &str) -> Vec<String> {
    elements(xml, name).collect()
}

/// An object made of the elements `name`, each of which has a `key` and a `Value`.
pub(super) fn read_pairs(xml: &str, name: &str, key: &str) -> Value {
    let pair = |pair| (texts(pair, key).concat(), texts(pair, "Value").concat());
    contents(xml, name).into_iter().map(pair).collect()
}

pub(super) fn write_tags(tags: &Value) -> String {
    let tags = members(tags).map(|(key, value)| leaf("Key", key) + &leaf("Value", text(value)));
    let tags: String = tags.map(|tag| element("Tag", &tag)).collect();
    element("Tagging", &element("TagSet", &tags))
}

pub(super) fn read_rules(xml: &str) -> Value {
    let mut rules = Vec::new();
    for (_, name) in DESTINATIONS {
        for xml in contents(xml, &format!("{name}Configuration")) {
            let mut rule = read_pairs(xml, "FilterRule", "Name");
            rule["Id"] = json!(texts(xml, "Id").concat());
            rule["DestinationArn"] = json!(texts(xml, name).concat());
            rule["Events"] = json!(texts(xml, "Event"));
            rules.push(rule);
        }
    }
    rules.into()
}

pub(super) fn write_rules(rules: &[Value]) -> String {
    let write = |rule: &Value| {
        let arn = text(&rule["DestinationArn"]);
        let row = DESTINATIONS.iter().find(|row| arn.split(':').nth(2) == Some(row.0));
        // The node rejects any other ARN.
        let name = row.map_or("Queue", |row| row.1);
        let mut xml = leaf("Id", text(&rule["Id"])) + &leaf(name, arn);
        xml.extend(items(&rule["Events"]).iter().map(|event| leaf("Event", text(event))));
        let filters = ["Prefix", "Suffix"].into_iter().filter_map(|key| {
            Some(element("FilterRule", &(leaf("Name", key) + &leaf("Value", rule[key].as_str()?))))
        });
        xml += &element("Filter", &element("S3Key", &filters.collect::<String>()));
        element(&format!("{name}Configuration"), &xml)
    };
    element("NotificationConfiguration", &rules.iter().map(write).collect::<String>())
}

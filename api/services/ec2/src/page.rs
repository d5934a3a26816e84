//! A page of templates, of their tags or of their versions.

use api_wire::error::{self, ApiError};
use api_wire::page::ListIdentity;
use api_wire::protocol::text_element;

use crate::LaunchTemplate;
use crate::parameters::{Ec2Filter, Ec2Parameters, RESOURCE_TYPE};
use crate::xml::{element, tag};

const ITEMS_MAX: i64 = 1_000;

/// The items of a reply. Templates must be added in the order of their ids.
pub struct Ec2Page<'a> {
    given: &'a Ec2Parameters,
    /// The list's element in the reply.
    name: &'static str,
    /// The key of the first item. A key starts with the template's id.
    start: String,
    room: i64,
    items: String,
    next_token: Option<String>,
}

impl<'a> Ec2Page<'a> {
    /// An empty page for the list with this name in the reply.
    ///
    /// # Errors
    /// `InvalidParameterValue` for a wrong `NextToken` or `MaxResults`.
    pub fn new(name: &'static str, given: &'a Ec2Parameters) -> Result<Ec2Page<'a>, ApiError> {
        let room = given.max_results.unwrap_or(ITEMS_MAX);
        if !(1..=ITEMS_MAX).contains(&room) {
            return Err(error::invalid_value(room, "MaxResults", "Must be from 1 to 1000."));
        }
        let start = given.next_token.as_ref().map(|token| ListIdentity::of(&[name]).open(token));
        let start = start.transpose().map_err(|_| error::invalid("NextToken", "It is unknown."))?;
        let start = start.unwrap_or_default();
        Ok(Ec2Page { given, name, start, room, items: String::new(), next_token: None })
    }

    /// Whether the template with this id can add an item.
    pub fn wants(&self, id: &str) -> bool {
        self.next_token.is_none() && (id >= self.start.as_str() || self.start.starts_with(id))
    }

    /// Adds a template if it passes the filters.
    pub fn add_template(&mut self, template: &LaunchTemplate) {
        let passes = |filter: &Ec2Filter| match filter.name.as_str() {
            "launch-template-name" => filter.matches(&template.name),
            "tag-key" => template.tags.keys().any(|key| filter.matches(key)),
            _ => template.tags.iter().any(|(key, value)| filter.matches_tag(key, value)),
        };
        if self.given.filter.iter().all(passes) {
            self.add(&template.id, &template.show());
        }
    }

    /// Adds the tags that pass the filters.
    pub fn add_tags(&mut self, template: &LaunchTemplate) {
        let owner =
            text_element("resourceId", &template.id) + &text_element("resourceType", RESOURCE_TYPE);
        for (key, value) in &template.tags {
            let passes = |filter: &Ec2Filter| match filter.name.as_str() {
                "resource-id" => filter.matches(&template.id),
                "resource-type" => filter.matches(RESOURCE_TYPE),
                "key" => filter.matches(key),
                "value" => filter.matches(value),
                _ => filter.matches_tag(key, value),
            };
            if self.given.filter.iter().all(passes) {
                self.add(&format!("{} {key}", template.id), &(owner.clone() + &tag(key, value)));
            }
        }
    }

    /// Adds the versions that the call asks for, newest first.
    ///
    /// # Errors
    /// If it names a version that does not exist.
    pub fn add_versions(&mut self, template: &LaunchTemplate) -> Result<(), ApiError> {
        let given = self.given;
        let named = given.launch_template_version.iter().map(|version| template.number(version));
        let named = named.collect::<Result<Vec<u64>, ApiError>>()?;
        let range = given.min_version.unwrap_or(0)..=given.max_version.unwrap_or(i64::MAX);
        for &number in template.versions.keys().rev() {
            if (named.is_empty() || named.contains(&number)) && range.contains(&(number as i64)) {
                self.add(&format!("{} {}", template.id, !number), &template.show_version(number));
            }
        }
        Ok(())
    }

    /// The content of the reply.
    pub fn finish(self) -> String {
        let token = self.next_token.map(|token| text_element("nextToken", &token));
        element(self.name, &self.items) + &token.unwrap_or_default()
    }

    fn add(&mut self, key: &str, content: &str) {
        if key < self.start.as_str() || self.next_token.is_some() {
            return;
        }
        if self.room == 0 {
            self.next_token = Some(ListIdentity::of(&[self.name]).token(key));
        } else {
            self.room -= 1;
            self.items += &element("item", content);
        }
    }
}

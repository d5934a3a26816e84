//! The input of all operations. EC2 gives a parameter the same name in each of them.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use api_wire::protocol::OperationInput;
use api_wire::sigv4::Caller;
use api_wire::tags::{self, TagRule, Tags};
use serde::Deserialize;

use crate::errors::{self, ensure};

/// The most items of a list, and the most values in a template's data.
const ITEMS_MAX: usize = 1_000;
const FILTERS_MAX: usize = 10;
pub(crate) const RESOURCE_TYPE: &str = "launch-template";

/// Values by their keys in the form, such as `BlockDeviceMapping.1.Ebs.VolumeSize`.
pub(crate) type FormValues = BTreeMap<String, String>;

/// The parameters of a call. Each operation reads those that it has.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Ec2Parameters {
    /// Only `DescribeLaunchTemplates` takes more than one.
    pub launch_template_id: Vec<String>,
    /// Only `DescribeLaunchTemplates` takes more than one.
    pub launch_template_name: Vec<String>,
    /// The id of the template whose tags change.
    pub resource_id: Vec<String>,
    /// The tags to add or remove.
    pub tag: Vec<TagParameter>,
    pub(crate) client_token: Option<String>,
    pub(crate) launch_template_data: FormValues,
    pub(crate) version_description: Option<String>,
    pub(crate) source_version: Option<String>,
    pub(crate) set_default_version: Option<String>,
    pub(crate) launch_template_version: Vec<String>,
    pub(crate) min_version: Option<i64>,
    pub(crate) max_version: Option<i64>,
    pub(crate) filter: Vec<Ec2Filter>,
    pub(crate) max_results: Option<i64>,
    pub(crate) next_token: Option<String>,
    tag_specification: Vec<TagSpecification>,
    dry_run: bool,
    resolve_alias: bool,
    operator: FormValues,
}

/// A tag in a request.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct TagParameter {
    /// Its key.
    pub key: String,
    /// If this is given, `DeleteTags` removes only a tag with this value.
    pub(crate) value: Option<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct TagSpecification {
    resource_type: String,
    tag: Vec<TagParameter>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub(crate) struct Ec2Filter {
    pub(crate) name: String,
    value: Vec<String>,
}

impl OperationInput for Ec2Parameters {
    type Wire = Ec2Parameters;

    fn check(given: Ec2Parameters, _: &Caller) -> Result<Ec2Parameters, ApiError> {
        ensure(given.operator.is_empty(), "Operator", "No service manages templates.")?;
        ensure(!given.resolve_alias, "ResolveAlias", "Systems Manager is not served.")?;
        let is_short = |text: &Option<String>| text.iter().all(|text| text.chars().count() <= 255);
        ensure(is_short(&given.client_token), "ClientToken", "It is too long.")?;
        ensure(is_short(&given.version_description), "VersionDescription", "It is too long.")?;
        ensure(given.filter.len() <= FILTERS_MAX, "Filter", "There are too many.")?;
        for (member, count) in [
            ("LaunchTemplateId", given.launch_template_id.len()),
            ("LaunchTemplateName", given.launch_template_name.len()),
            ("LaunchTemplateVersion", given.launch_template_version.len()),
            ("LaunchTemplateData", given.launch_template_data.len()),
            ("Tag", given.tag.len()),
            ("Filter", given.filter.iter().map(|filter| filter.value.len()).sum()),
        ] {
            ensure(count <= ITEMS_MAX, member, "It has too many values.")?;
        }
        let mut values = given.filter.iter().flat_map(|filter| &filter.value);
        let is_plain = values.all(|value| !value.trim_end_matches('*').contains(['*', '?']));
        ensure(is_plain, "Filter", "The only supported wildcard is a final *.")?;
        let is_valid = given.launch_template_data.keys().all(|key| is_member_path(key));
        ensure(is_valid, "LaunchTemplateData", "It has a malformed member name.")?;
        let is_own = given.tag_specification.iter().all(|one| one.resource_type == RESOURCE_TYPE);
        ensure(is_own, "TagSpecification", "ResourceType must be launch-template.")?;
        Ok(given)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

impl Ec2Parameters {
    /// Returns `DryRunOperation` if the caller only asks whether it has the permissions.
    pub fn check_dry_run(&self) -> Result<(), ApiError> {
        let message = "Request would have succeeded, but DryRun flag is set.";
        if self.dry_run { Err(ApiError::new(&errors::DRY_RUN, message)) } else { Ok(()) }
    }

    /// The tags that `CreateLaunchTemplate` or `CreateTags` adds.
    ///
    /// # Errors
    /// `InvalidParameterValue` for a reserved key, or a key or value of a wrong length.
    pub fn new_tags(&self) -> Result<Tags, ApiError> {
        const RULES: tags::TagRulePass = &[
            (TagRule::KeyLengthMax(tags::KEY_LENGTH_MAX), invalid_tag),
            (TagRule::ValueLengthMax(tags::VALUE_LENGTH_MAX), invalid_tag),
            (TagRule::NoReservedPrefixInAnyCase, invalid_tag),
        ];
        let all = self.tag_specification.iter().flat_map(|one| &one.tag).chain(&self.tag);
        let pairs = all.map(|tag| (tag.key.clone(), tag.value.clone().unwrap_or_default()));
        tags::check(&[RULES], pairs, "")
    }

    /// Returns `InvalidParameterValue` for an unknown filter. `tag:` stands for all keys.
    pub fn check_filters(&self, known: &[&str]) -> Result<(), ApiError> {
        self.filter.iter().try_for_each(|Ec2Filter { name, .. }| {
            let kind = name.split_inclusive(':').next().unwrap_or_default();
            ensure(known.contains(&kind), "Filters", &format!("'{name}' is not supported."))
        })
    }
}

impl Ec2Filter {
    pub(crate) fn matches(&self, text: &str) -> bool {
        self.value.iter().any(|value| {
            value == text || value.ends_with('*') && text.starts_with(value.trim_end_matches('*'))
        })
    }

    /// Whether this is a filter `tag:KEY` that the tag passes.
    pub(crate) fn matches_tag(&self, key: &str, value: &str) -> bool {
        self.name.strip_prefix("tag:") == Some(key) && self.matches(value)
    }
}

fn invalid_tag(at: tags::TagViolation<'_>) -> ApiError {
    error::invalid_value(at.key, "Tag", "The key is reserved, or a length is out of range.")
}

/// Whether each part of a key is a name, or a number after a name. Names become XML elements.
fn is_member_path(key: &str) -> bool {
    let mut follows_name = false;
    key.split('.').all(|part| {
        let is_name = part.starts_with(|c: char| c.is_ascii_uppercase())
            && part.chars().all(|c| c.is_ascii_alphanumeric());
        let may_be_number = std::mem::replace(&mut follows_name, is_name);
        is_name || may_be_number && !part.is_empty() && part.chars().all(|c| c.is_ascii_digit())
    })
}

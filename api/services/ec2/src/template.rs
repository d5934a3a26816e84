//! A stored template, and its changes. After an error the caller must discard the template.

use std::collections::{BTreeMap, BTreeSet};

use api_wire::error::{self, ApiError};
use api_wire::protocol::text_element;
use api_wire::tags::Tags;
use serde::{Deserialize, Serialize};

use crate::errors::{self, ensure};
use crate::parameters::{Ec2Parameters, FormValues};
use crate::xml::element;

const TAGS_MAX: usize = 50;

/// A launch template with all its versions. It is stored as JSON.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LaunchTemplate {
    /// `lt-` and 17 hexadecimal digits.
    pub id: String,
    /// Its name, which is unique in an account's region.
    pub name: String,
    /// Its own tags. Those for instances are part of a version's data.
    pub tags: Tags,
    pub(crate) created_ms: u64,
    pub(crate) created_by: String,
    /// This version always exists.
    pub(crate) default: u64,
    pub(crate) versions: BTreeMap<u64, TemplateVersion>,
    /// The highest number so far. The number of a deleted version is not used again.
    issued: u64,
}

/// A version of a template. It never changes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TemplateVersion {
    pub(crate) created_ms: u64,
    pub(crate) created_by: String,
    pub(crate) description: Option<String>,
    pub(crate) data: FormValues,
    client_token: String,
}

impl TemplateVersion {
    /// The version that a call creates. `call_id` stands in for a missing `ClientToken`.
    pub fn new(
        given: &Ec2Parameters,
        caller: &str,
        call_id: String,
        now_ms: u64,
    ) -> TemplateVersion {
        TemplateVersion {
            created_ms: now_ms,
            created_by: caller.to_owned(),
            description: given.version_description.clone(),
            data: given.launch_template_data.clone(),
            client_token: given.client_token.clone().unwrap_or(call_id),
        }
    }
}

impl LaunchTemplate {
    /// A template without tags.
    ///
    /// # Errors
    /// If the name is malformed, or the version has no data.
    pub fn new(id: String, name: &str, first: TemplateVersion) -> Result<LaunchTemplate, ApiError> {
        if !LaunchTemplate::is_name(name) {
            let message = "A launch template name must be between 3 and 128 characters, and may \
                           contain letters, numbers, and the following characters: - ( ) . / _.";
            return Err(ApiError::new(&errors::NAME_MALFORMED, message));
        }
        let mut template = LaunchTemplate {
            id,
            name: name.to_owned(),
            tags: Tags::new(),
            created_ms: first.created_ms,
            created_by: first.created_by.clone(),
            default: 1,
            versions: BTreeMap::new(),
            issued: 0,
        };
        template.push(first)?;
        Ok(template)
    }

    /// Whether a template can have this name.
    pub fn is_name(name: &str) -> bool {
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || "().-/_".contains(c);
        (3..=128).contains(&name.len()) && name.chars().all(is_allowed)
    }

    /// The number of the version that is named by a number, `$Latest` or `$Default`.
    ///
    /// # Errors
    /// `InvalidLaunchTemplateId.VersionNotFound`.
    pub fn number(&self, version: &str) -> Result<u64, ApiError> {
        let number = match version {
            "$Default" => Some(self.default),
            "$Latest" => Some(self.latest()),
            _ => version.parse().ok(),
        };
        number.filter(|number| self.versions.contains_key(number)).ok_or_else(|| {
            let message = format!("Could not find launch template version {version}.");
            ApiError::new(&errors::VERSION_NOT_FOUND, message)
        })
    }

    /// The number of the version that an earlier call with the same token has created.
    ///
    /// # Errors
    /// `IdempotentParameterMismatch` if that version lacks some of the new one's data.
    pub fn repeated(&self, new: &TemplateVersion) -> Result<Option<u64>, ApiError> {
        let mut all = self.versions.iter();
        let Some((&number, old)) = all.find(|(_, old)| old.client_token == new.client_token) else {
            return Ok(None);
        };
        if new.data.iter().any(|(key, value)| old.data.get(key) != Some(value)) {
            let message = "An earlier request had the same ClientToken and other parameters.";
            return Err(ApiError::new(&errors::TOKEN_REUSED, message));
        }
        Ok(Some(number))
    }

    /// `CreateLaunchTemplateVersion`. A given member replaces that of the source as a whole.
    ///
    /// # Errors
    /// If the source does not exist, or the version would have no data.
    pub fn add_version(
        &mut self,
        given: &Ec2Parameters,
        mut new: TemplateVersion,
    ) -> Result<String, ApiError> {
        fn member(key: &str) -> &str {
            key.split('.').next().unwrap_or_default()
        }
        if let Some(source) = &given.source_version {
            let replaced =
                BTreeSet::from_iter(given.launch_template_data.keys().map(|k| member(k)));
            let inherited = self.versions[&self.number(source)?].data.clone().into_iter();
            new.data.extend(inherited.filter(|(key, _)| !replaced.contains(member(key))));
        }
        let number = match self.repeated(&new)? {
            Some(number) => number,
            None => self.push(new)?,
        };
        Ok(element("launchTemplateVersion", &self.show_version(number)))
    }

    /// `ModifyLaunchTemplate`.
    ///
    /// # Errors
    /// If the new default version does not exist.
    pub fn modify(&mut self, given: &Ec2Parameters) -> Result<String, ApiError> {
        if let Some(version) = &given.set_default_version {
            self.default = self.number(version)?;
        }
        Ok(self.reply())
    }

    /// `DeleteLaunchTemplateVersions`. The reply lists the versions that do not exist.
    ///
    /// # Errors
    /// `InvalidParameterValue` for the default version, or for one that is not a number.
    pub fn delete_versions(&mut self, given: &Ec2Parameters) -> Result<String, ApiError> {
        let (mut deleted, mut missing) = (String::new(), String::new());
        for version in &given.launch_template_version {
            let no_number = |_| error::invalid_value(version, "Versions", "Must be a number.");
            let number: u64 = version.parse().map_err(no_number)?;
            ensure(number != self.default, "Versions", "The default version cannot be deleted.")?;
            let item = self.show_names() + &text_element("versionNumber", &number.to_string());
            if self.versions.remove(&number).is_some() {
                deleted += &element("item", &item);
            } else {
                let error = text_element("code", "launchTemplateVersionDoesNotExist")
                    + &text_element("message", "The launch template version does not exist.");
                missing += &element("item", &(item + &element("responseError", &error)));
            }
        }
        Ok(element("successfullyDeletedLaunchTemplateVersionSet", &deleted)
            + &element("unsuccessfullyDeletedLaunchTemplateVersionSet", &missing))
    }

    /// Adds or replaces tags.
    ///
    /// # Errors
    /// `TagLimitExceeded`.
    pub fn tag(&mut self, tags: &Tags) -> Result<(), ApiError> {
        self.tags.extend(tags.clone());
        let message = format!("A resource can have at most {TAGS_MAX} tags.");
        let fits = self.tags.len() <= TAGS_MAX;
        fits.then_some(()).ok_or_else(|| ApiError::new(&errors::TOO_MANY_TAGS, message))
    }

    /// `DeleteTags`. A call without tags removes them all.
    pub fn untag(&mut self, given: &Ec2Parameters) {
        self.tags.retain(|key, value| {
            let mut named = given.tag.iter().filter(|tag| tag.key == *key);
            !given.tag.is_empty() && named.all(|tag| tag.value.iter().any(|own| *own != *value))
        });
    }

    pub(crate) fn latest(&self) -> u64 {
        self.versions.keys().next_back().copied().unwrap_or_default()
    }

    fn push(&mut self, version: TemplateVersion) -> Result<u64, ApiError> {
        if version.data.is_empty() {
            return Err(error::missing_parameter("LaunchTemplateData"));
        }
        self.issued += 1;
        self.versions.insert(self.issued, version);
        Ok(self.issued)
    }
}

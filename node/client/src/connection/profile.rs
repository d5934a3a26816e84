//! Finds the region, the endpoint and the credentials where AWS's SDKs look for them.
//!
//! Environment variables come first, then the profile in AWS's shared credentials and config files
//! ("AWS SDKs and Tools Reference Guide", settings reference). Only static keys are read: a profile
//! that assumes a role or uses single sign-on would have us call AWS.

use std::collections::BTreeMap;
use std::fmt;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::Context;
use api_wire::signature::RequestSigner;
use configparser::ini::Ini;

/// The access key id and its secret, if none are configured.
const PLACEHOLDER: &str = "millrace";

/// The settings of one profile.
#[derive(Default)]
pub(super) struct AwsProfile {
    settings: BTreeMap<String, String>,
}

/// Shows only the names of the settings, because some values are secrets.
impl fmt::Debug for AwsProfile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.settings.keys()).finish()
    }
}

impl AwsProfile {
    /// Reads the profile `name`, or the default profile.
    ///
    /// # Errors
    /// If a file cannot be read, or a named profile is in neither file.
    pub(super) fn load(name: Option<&str>) -> anyhow::Result<AwsProfile> {
        let name = name.filter(|name| !name.is_empty()).unwrap_or("default");
        let config = shared_file("AWS_CONFIG_FILE", "config");
        let credentials = shared_file("AWS_SHARED_CREDENTIALS_FILE", "credentials");
        // The config file prefixes the names of its profiles; the default one may omit that.
        let mut sections = vec![(&config, format!("profile {name}")), (&credentials, name.into())];
        if name == "default" {
            sections.insert(0, (&config, name.into()));
        }
        let (mut settings, mut exists) = (BTreeMap::new(), name == "default");
        for (file, heading) in sections {
            if let Some(section) = read_section(file, &heading)? {
                settings.extend(section);
                exists = true;
            }
        }
        anyhow::ensure!(
            exists,
            "the profile {name} is neither in {} nor in {}",
            config.display(),
            credentials.display()
        );
        Ok(AwsProfile { settings })
    }

    /// The region, if `AWS_REGION`, `AWS_DEFAULT_REGION` or the profile has one.
    pub(super) fn region(&self) -> Option<String> {
        variable("AWS_REGION")
            .or_else(|| variable("AWS_DEFAULT_REGION"))
            .or_else(|| self.setting("region"))
    }

    /// The profile's `endpoint_url`.
    pub(super) fn endpoint(&self) -> Option<String> {
        self.setting("endpoint_url")
    }

    /// The keys from the environment, else those of the profile. The two are never mixed.
    pub(super) fn credentials(&self) -> RequestSigner {
        let names = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"];
        let [id, secret, token] = match names.map(variable) {
            [None, ..] => names.map(|name| self.setting(&name.to_ascii_lowercase())),
            variables => variables,
        };
        let or_placeholder = |value: Option<String>| value.unwrap_or_else(|| PLACEHOLDER.into());
        RequestSigner::new(or_placeholder(id), or_placeholder(secret), token)
    }

    fn setting(&self, name: &str) -> Option<String> {
        self.settings.get(name).filter(|value| !value.is_empty()).cloned()
    }
}

/// An environment variable. An empty one counts as absent.
fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

fn shared_file(variable_name: &str, file_name: &str) -> PathBuf {
    let in_home = || std::env::home_dir().unwrap_or_default().join(".aws").join(file_name);
    variable(variable_name).map_or_else(in_home, PathBuf::from)
}

/// The section of an INI file, if both exist.
fn read_section(file: &Path, heading: &str) -> anyhow::Result<Option<Vec<(String, String)>>> {
    let text = match std::fs::read_to_string(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        read => read.with_context(|| format!("cannot read {}", file.display()))?,
    };
    let sections = Ini::new_cs().read(text).map_err(anyhow::Error::msg);
    let mut sections = sections.with_context(|| format!("cannot parse {}", file.display()))?;
    Ok(sections.remove(heading).map(|section| {
        let values = section.into_iter();
        values.filter_map(|(name, value)| Some((name, value?))).collect()
    }))
}

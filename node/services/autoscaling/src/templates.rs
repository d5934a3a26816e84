//! Launch templates: the kinds of workers that the operator has configured.
//!
//! A caller only names a template. If it could give a command, a URL or a workload, then
//! permission to create a group would be permission to run code.

use std::collections::BTreeMap;
use std::fmt;

use api_ec2::LaunchTemplate;
use node_core::http_client::is_http;

/// The launch templates of a node. All nodes should have the same.
#[derive(Clone, Debug, Default)]
pub struct LaunchTemplates {
    by_name: BTreeMap<String, BackendTemplate>,
    /// What all other names stand for.
    fallback: Option<BackendTemplate>,
}

/// The back end that runs a group's instances.
#[derive(Clone, PartialEq, Eq)]
pub enum BackendTemplate {
    /// The children of `millrace workers`.
    Processes,
    /// The pods of the workload at this path of the Kubernetes API.
    Kubernetes(String),
    /// Whatever the server at this URL scales. The URL may contain a password.
    Webhook(String),
}

impl LaunchTemplates {
    /// Makes every name that is not configured a template for processes, as `millrace dev` does.
    #[must_use]
    pub fn or_processes(self) -> LaunchTemplates {
        let fallback = Some(BackendTemplate::Processes);
        LaunchTemplates { fallback, ..self }
    }

    /// The template with this name.
    pub fn get(&self, name: &str) -> Option<&BackendTemplate> {
        self.by_name.get(name).or(self.fallback.as_ref())
    }

    /// Adds a template of the form `NAME=KIND[:TARGET]`.
    ///
    /// # Errors
    /// If it is malformed, or its name or target is taken. The reason never quotes a target.
    pub fn add(&mut self, text: &str) -> Result<(), String> {
        let parts = text.split_once('=').filter(|(name, _)| LaunchTemplate::is_name(name));
        let (name, rest) =
            parts.ok_or("must be NAME=KIND:TARGET, with a name of 3 to 128 characters")?;
        let template =
            BackendTemplate::parse(rest).map_err(|form| format!("{name} must be {form}"))?;
        if template != BackendTemplate::Processes
            && self.by_name.values().any(|other| *other == template)
        {
            return Err(format!("{name} has the same target as another template"));
        }
        match self.by_name.insert(name.to_owned(), template) {
            Some(_) => Err(format!("{name} is given twice")),
            None => Ok(()),
        }
    }
}

impl BackendTemplate {
    fn parse(text: &str) -> Result<BackendTemplate, &'static str> {
        match text.split_once(':').unwrap_or((text, "")) {
            ("processes", "") => Ok(BackendTemplate::Processes),
            ("webhook", url) if is_http(url) => Ok(BackendTemplate::Webhook(url.to_owned())),
            ("kubernetes", target) => match target.split('/').collect::<Vec<_>>()[..] {
                [namespace, kind @ ("deployment" | "statefulset"), name]
                    if is_dns_name(namespace) && is_dns_name(name) =>
                {
                    let path = format!("/apis/apps/v1/namespaces/{namespace}/{kind}s/{name}");
                    Ok(BackendTemplate::Kubernetes(path))
                }
                _ => Err("kubernetes:NAMESPACE/deployment/NAME, or the same with statefulset"),
            },
            _ => Err("processes, kubernetes:NAMESPACE/KIND/NAME or webhook:URL"),
        }
    }
}

impl fmt::Debug for BackendTemplate {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            BackendTemplate::Processes => "processes",
            BackendTemplate::Kubernetes(path) => path,
            BackendTemplate::Webhook(_) => "webhook",
        })
    }
}

fn is_dns_name(name: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    name.starts_with(is_plain) && name.chars().all(|c| is_plain(c) || ".-".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_configured_names_are_templates() {
        let mut templates = LaunchTemplates::default();
        templates.add("pods=kubernetes:shop/deployment/jobs").unwrap();
        let path = "/apis/apps/v1/namespaces/shop/deployments/jobs";
        assert_eq!(templates.get("pods"), Some(&BackendTemplate::Kubernetes(path.into())));
        assert_eq!(templates.get("other"), None);
        assert_eq!(templates.or_processes().get("other"), Some(&BackendTemplate::Processes));
    }

    #[test]
    fn bad_templates_are_rejected_without_their_passwords() {
        let mut templates = LaunchTemplates::default();
        templates.add("hook=webhook:https://a:secret@b/c?d=e").unwrap();
        assert!(!format!("{templates:?}").contains("secret"));
        for text in [
            "webhook:https://a:secret@b/c?d=e",
            "again=webhook:https://a:secret@b/c?d=e",
            "files=webhook:ftp://a:secret@b",
            "pods=kubernetes:shop/deployment/..",
            "pods=kubernetes:shop/job/one",
            "local=processes:sh",
            "hook=processes",
        ] {
            assert!(!templates.add(text).unwrap_err().contains("secret"), "{text}");
        }
    }
}

//! The four ways to name a key: its id, an alias, and the ARN of either.

use api_wire::arn::Arn;

/// A key as a request names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyRef<'a> {
    /// The key's account.
    pub account: &'a str,
    /// The key's region, which is always that of the request.
    pub region: &'a str,
    /// Its name there.
    pub name: KeyName<'a>,
}

/// The name of a key inside an account and a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyName<'a> {
    /// A key id.
    Id(&'a str),
    /// An alias, with its prefix `alias/`.
    Alias(&'a str),
}

impl<'a> KeyRef<'a> {
    /// Reads a `KeyId` of a caller. Returns `None` for an ARN of another service or region.
    pub fn parse(account: &'a str, region: &'a str, text: &'a str) -> Option<KeyRef<'a>> {
        let (account, resource, id) = match Arn::parse(text) {
            None => (account, text, Some(text)),
            Some(arn) if Arn::new("kms", region, arn.account, arn.resource).is_named_by(arn) => {
                (arn.account, arn.resource, arn.resource.strip_prefix("key/"))
            }
            Some(_) => return None,
        };
        let name = if resource.starts_with("alias/") {
            KeyName::Alias(resource)
        } else {
            KeyName::Id(id?)
        };
        Some(KeyRef { account, region, name })
    }

    /// The ARN of the key, or of the alias.
    pub fn arn(self) -> String {
        let resource = match self.name {
            KeyName::Id(id) => &format!("key/{id}"),
            KeyName::Alias(alias) => alias,
        };
        Arn::new("kms", self.region, self.account, resource).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_arn_names_another_account_and_none_names_another_region() {
        let arn = |text| KeyRef::parse("1", "eu-west-1", text).map(KeyRef::arn);
        assert_eq!(arn("k").unwrap(), "arn:aws:kms:eu-west-1:1:key/k");
        assert_eq!(arn("alias/a").unwrap(), "arn:aws:kms:eu-west-1:1:alias/a");
        for text in ["arn:aws:kms:eu-west-1:2:key/k", "arn:aws:kms:eu-west-1:2:alias/a"] {
            assert_eq!(arn(text).unwrap(), text);
        }
        assert_eq!(arn("arn:aws:kms:eu-west-2:1:key/k"), None);
        assert_eq!(arn("arn:aws:sqs:eu-west-1:1:key/k"), None);
        assert_eq!(arn("arn:aws:kms:eu-west-1:1:k"), None);
    }
}

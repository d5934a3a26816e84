//! The ways to name a function: `NAME`, `ACCOUNT:function:NAME` and its ARN, each with an optional
//! `:QUALIFIER`.

use api_lambda::{ensure, errors};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use raft::command::catalog::{ResourceKey, ResourceType};

/// A function, or one of its versions or aliases. It need not exist.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FunctionName {
    pub(crate) key: ResourceKey,
    pub(crate) qualifier: Option<String>,
}

impl FunctionName {
    /// Parses a request's `FunctionName` and `Qualifier`. The function may be another account's.
    pub(crate) fn parse(
        caller: &Caller,
        given: &str,
        qualifier: Option<&str>,
    ) -> Result<FunctionName, ApiError> {
        let (account, region) = (caller.account.as_str(), caller.region.as_str());
        let name = match Vec::from_iter(given.split(':'))[..] {
            ["arn", _, _, ..] => FunctionName::from_arn(given),
            [account, "function", name, ref rest @ ..] => Self::new(account, region, name, rest),
            ["function", name, ref rest @ ..] | [name, ref rest @ ..] => {
                Self::new(account, region, name, rest)
            }
            [] => None,
        };
        let malformed = || errors::invalid(format!("{given} is not a function's name or ARN."));
        let mut name = name.ok_or_else(malformed)?;
        if name.key.region != region {
            return Err(errors::not_found(format!(
                "Functions from '{}' are not reachable in this region ('{region}')",
                name.key.region
            )));
        }
        if let Some(qualifier) = qualifier {
            ensure!(
                name.qualifier.get_or_insert(qualifier.to_owned()) == qualifier,
                "The derived qualifier from the function name does not match the specified \
                 qualifier."
            );
        }
        Ok(name)
    }

    pub(crate) fn from_arn(arn: &str) -> Option<FunctionName> {
        let arn = Arn::parse(arn).filter(|arn| arn.service == "lambda")?;
        match Vec::from_iter(arn.resource.split(':'))[..] {
            ["function", name, ref rest @ ..] => Self::new(arn.account, arn.region, name, rest),
            _ => None,
        }
    }

    fn new(account: &str, region: &str, name: &str, rest: &[&str]) -> Option<FunctionName> {
        (rest.len() <= 1 && !name.is_empty() && rest != [""]).then(|| FunctionName {
            key: ResourceKey::new(ResourceType::Function, account, region, name),
            qualifier: rest.first().copied().map(str::to_owned),
        })
    }

    /// The same function with another qualifier.
    pub(crate) fn at(&self, qualifier: &str) -> FunctionName {
        FunctionName { key: self.key.clone(), qualifier: Some(qualifier.to_owned()) }
    }

    /// The ARN, qualified if the name is.
    pub(crate) fn arn(&self) -> String {
        match &self.qualifier {
            Some(qualifier) => self.unqualified_arn() + ":" + qualifier,
            None => self.unqualified_arn(),
        }
    }

    pub(crate) fn unqualified_arn(&self) -> String {
        let resource = format!("function:{}", self.key.name);
        Arn::new("lambda", &self.key.region, &self.key.account, &resource).to_string()
    }

    pub(crate) fn not_found(&self) -> ApiError {
        errors::not_found(format!("Function not found: {}", self.arn()))
    }
}

//! Validation of settings. All errors are reported together, so that an operator does not discover
//! them one restart at a time.

use std::fmt::{self, Display};
use std::ops::RangeInclusive;

/// The configuration errors found so far.
#[derive(Debug, Default)]
pub struct ConfigErrors(Vec<String>);

/// Settings that cannot be used, and why.
#[derive(Debug, thiserror::Error)]
pub struct BadSettings(Vec<String>);

impl Display for BadSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.as_slice() {
            [error] => f.write_str(error),
            errors => {
                write!(f, "{} settings are invalid:\n  {}", errors.len(), errors.join("\n  "))
            }
        }
    }
}

impl ConfigErrors {
    /// Records an error.
    pub fn add(&mut self, error: impl Into<String>) {
        self.0.push(error.into());
    }

    /// Records an error unless `is_valid`.
    pub fn ensure(&mut self, is_valid: bool, error: impl FnOnce() -> String) {
        if !is_valid {
            self.0.push(error());
        }
    }

    /// Checks that a required setting is present. If not, returns a default as a placeholder.
    pub fn required<T: Default>(&mut self, flag: &str, value: Option<T>) -> T {
        value.unwrap_or_else(|| {
            self.add(format!("{flag} is missing"));
            T::default()
        })
    }

    /// Checks the bounds of a number.
    pub fn within<T: PartialOrd + Display>(
        &mut self,
        flag: &str,
        value: T,
        range: RangeInclusive<T>,
    ) -> T {
        self.ensure(range.contains(&value), || {
            format!("{flag} must be from {} to {}, not {value}", range.start(), range.end())
        });
        value
    }

    /// Checks the lower bound of a number.
    pub fn at_least<T: PartialOrd + Display>(&mut self, flag: &str, value: T, min: T) -> T {
        self.ensure(value >= min, || format!("{flag} must be at least {min}, not {value}"));
        value
    }

    /// Checks the form of an address: `host:port`.
    pub fn address(&mut self, flag: &str, address: &str) {
        if let Err(reason) = host_and_port(address) {
            self.add(format!("{flag} {address:?} {reason}"));
        }
    }

    /// Finishes the validation.
    ///
    /// # Errors
    /// If any error was recorded.
    pub fn finish(self) -> Result<(), BadSettings> {
        if self.0.is_empty() { Ok(()) } else { Err(BadSettings(self.0)) }
    }
}

/// Splits `host:port`. An IPv6 host is written in brackets.
///
/// # Errors
/// If the address is malformed, with the reason.
pub fn host_and_port(address: &str) -> Result<(&str, u16), &'static str> {
    if address.contains("://") {
        return Err("is a URL; expected host:port");
    }
    let Some((host, port)) = address.rsplit_once(':') else {
        return Err("has no port; expected host:port");
    };
    if host.contains(':') && !(host.starts_with('[') && host.ends_with(']')) {
        return Err("is not host:port; an IPv6 address needs brackets, as in [::1]:4567");
    }
    if host.is_empty() || host.contains(|c: char| c.is_whitespace() || c == '/' || c == ',') {
        return Err("has no host; expected host:port");
    }
    match port.parse() {
        Ok(0) | Err(_) => Err("needs a port from 1 to 65535"),
        Ok(port) => Ok((host, port)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_mistakes_are_told_at_once() {
        let mut errors = ConfigErrors::default();
        errors.within("--partitions", 0, 1..=64);
        errors.address("--seeds", "host1");
        errors.at_least("--max-polls", 5, 1);
        errors.required::<u64>("--node-id", None);
        let text = errors.finish().unwrap_err().to_string();
        assert_eq!(
            text,
            "3 settings are invalid:\n  --partitions must be from 1 to 64, not 0\n  --seeds \"host1\" has no \
             port; expected host:port\n  --node-id is missing"
        );
        assert!(ConfigErrors::default().finish().is_ok());
    }

    #[test]
    fn addresses_have_a_host_and_a_port() {
        for good in ["host:1", "127.0.0.1:65535", "[::1]:4567", "0.0.0.0:4566"] {
            assert!(host_and_port(good).is_ok(), "{good}");
        }
        for bad in
            ["host", "host:", ":4567", "host:0", "host:65536", "::1:4567", "http://host:1", "a b:1"]
        {
            assert!(host_and_port(bad).is_err(), "{bad}");
        }
    }
}

//! A scenario saved in a file, with the violation that it once found. Loading it draws nothing from
//! the seed, so it survives changes to scenario generation. Clients still draw their actions from
//! the seed.

use std::path::Path;

use anyhow::Context;
use serde::{Deserialize, Serialize};

use super::Scenario;

/// A scenario worth playing again.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegressionCase {
    /// What was wrong, in words.
    pub found: String,
    /// The rule that noticed it.
    pub rule: String,
    /// What to play.
    pub scenario: Scenario,
}

impl RegressionCase {
    /// The case in a file.
    pub fn read(path: &Path) -> anyhow::Result<RegressionCase> {
        let text = std::fs::read_to_string(path).with_context(|| format!("{}", path.display()))?;
        toml::from_str(&text).with_context(|| format!("{}", path.display()))
    }

    /// Writes it to a file.
    pub fn write(&self, path: &Path) -> anyhow::Result<()> {
        let text = toml::to_string(self)?;
        std::fs::write(path, text).with_context(|| format!("{}", path.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_holds_all_of_a_scenario() {
        let case = RegressionCase {
            found: "a leader resumed its old term".to_owned(),
            rule: "log matching".to_owned(),
            scenario: Scenario::draw(13),
        };
        let text = toml::to_string(&case).unwrap();
        let read: RegressionCase = toml::from_str(&text).unwrap();
        // Generators' states are part of it: they have not been drawn from.
        assert_eq!(format!("{read:?}"), format!("{case:?}"));
    }
}

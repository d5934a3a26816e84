//! Decides from the settings whether a node may bootstrap a cluster.
//!
//! Bootstrapping by default would be dangerous: a node with one mistyped seed would create a second
//! cluster and look healthy. So a node with seeds only joins, unless `--bootstrap-expect` is set.

use node_core::config::errors::{ConfigErrors, host_and_port};

/// The settings that control bootstrapping.
pub struct BootstrapPolicy<'a> {
    /// `--join`.
    pub join: bool,
    /// `--bootstrap-expect`.
    pub expect: Option<usize>,
    /// `--seeds`.
    pub seeds: &'a [String],
    /// The host by which others reach this node.
    pub advertise: &'a str,
    /// `--peer-listen`.
    pub peer_listen: &'a str,
}

impl BootstrapPolicy<'_> {
    /// Returns the number of bootstrap nodes, including this one, or `None` if this node only
    /// joins.
    pub fn expected(&self, errors: &mut ConfigErrors) -> Option<usize> {
        let has_others = self.seeds.iter().any(|seed| !self.is_itself(seed));
        let has_itself = self.seeds.iter().any(|seed| self.is_itself(seed));
        if self.join {
            errors.ensure(has_others, || {
                "--join needs --seeds with the addresses of existing nodes".to_owned()
            });
            errors.ensure(self.expect.is_none(), || {
                "--join and --bootstrap-expect cannot be used together".to_owned()
            });
            return None;
        }
        match self.expect {
            // The seeds name only other nodes, so bootstrapping alone would create a second
            // cluster.
            Some(1) if has_others && !has_itself => None,
            Some(expected) => Some(errors.within("--bootstrap-expect", expected, 1..=99)),
            None => (!has_others).then_some(1),
        }
    }

    fn is_itself(&self, seed: &str) -> bool {
        let (Ok((host, port)), Ok((listens_at, own_port))) =
            (host_and_port(seed), host_and_port(self.peer_listen))
        else {
            return false;
        };
        let own = [self.advertise, listens_at, "localhost", "127.0.0.1", "[::1]"];
        port == own_port && own.contains(&host)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn expected(
        join: bool,
        expect: Option<usize>,
        seeds: &[&str],
    ) -> Result<Option<usize>, String> {
        let seeds: Vec<String> = seeds.iter().map(ToString::to_string).collect();
        let bootstrapping = BootstrapPolicy {
            join,
            expect,
            seeds: &seeds,
            advertise: "host1",
            peer_listen: "0.0.0.0:4567",
        };
        let mut errors = ConfigErrors::default();
        let expected = bootstrapping.expected(&mut errors);
        errors.finish().map(|()| expected).map_err(|e| e.to_string())
    }

    #[test]
    fn a_node_with_seeds_founds_nothing_unless_it_is_told_to() {
        assert_eq!(expected(false, None, &[]), Ok(Some(1)));
        assert_eq!(expected(false, None, &["host1:4567"]), Ok(Some(1)), "itself");
        assert_eq!(expected(false, None, &["localhost:4567"]), Ok(Some(1)), "itself");
        assert_eq!(expected(false, None, &["host2:4567"]), Ok(None));
        assert_eq!(expected(false, None, &["host1:4567", "host2:4567"]), Ok(None));
        assert_eq!(expected(false, None, &["localhost:4577"]), Ok(None), "another port");
        let three = ["host1:4567", "host2:4567", "host3:4567"];
        assert_eq!(expected(false, Some(3), &three), Ok(Some(3)));
        assert_eq!(expected(false, Some(3), &["host2:4567", "host3:4567"]), Ok(Some(3)));
        assert_eq!(expected(false, Some(1), &["host1:4567"]), Ok(Some(1)));
        assert_eq!(expected(false, Some(1), &["host2:4567"]), Ok(None), "a second one");
        assert_eq!(expected(true, None, &["host2:4567"]), Ok(None));
        assert!(expected(true, None, &["host1:4567"]).unwrap_err().contains("--join needs"));
        assert!(expected(true, Some(3), &three).unwrap_err().contains("--bootstrap-expect"));
        assert!(expected(false, Some(0), &[]).unwrap_err().contains("from 1 to 99, not 0"));
    }
}

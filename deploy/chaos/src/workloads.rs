//! Which workloads of the simulation run beside the steady load.

use std::str::FromStr;

use anyhow::bail;
use sim_tests::rng::Rng;
use sim_tests::services::SERVICES;

/// Workloads of the simulation that come to their end soon after the load does. The others wait for
/// minutes, look into nodes of the simulation, or need clocks that run away.
pub const WORKLOADS: &[&str] = &[
    "standard",
    "fifo",
    "own_writes",
    "one_group",
    "visibility",
    "delays",
    "attributes",
    "dead_letters",
    "move_tasks",
    "attempts",
    "tenants",
    "partitions",
    "fan_out",
    "fifo_topic",
    "changing_subscriptions",
    "made_again",
    "stream",
];

/// What a run is to have of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkloadChoice {
    /// So many, drawn from the seed.
    Drawn(usize),
    /// These, whatever the seed.
    Named(Vec<&'static str>),
}

impl WorkloadChoice {
    /// The names of the workloads.
    pub fn names(&self, rng: &mut Rng) -> Vec<String> {
        let names = match self {
            WorkloadChoice::Drawn(count) => {
                let mut all = WORKLOADS.to_vec();
                rng.shuffle(&mut all);
                all.truncate(*count);
                all
            }
            WorkloadChoice::Named(names) => names.clone(),
        };
        names.into_iter().map(str::to_owned).collect()
    }
}

impl FromStr for WorkloadChoice {
    type Err = anyhow::Error;

    /// A number, or names with commas between them. That of a service stands for all of its
    /// workloads.
    fn from_str(text: &str) -> anyhow::Result<WorkloadChoice> {
        if let Ok(count) = text.parse() {
            return Ok(WorkloadChoice::Drawn(count));
        }
        let mut names = Vec::new();
        for word in text.split(',') {
            let before = names.len();
            names.extend(WORKLOADS.iter().filter(|name| **name == word || belongs_to(name, word)));
            if names.len() == before {
                let all = WORKLOADS.join(", ");
                bail!("{word:?} is neither a service nor one of the workloads {all}");
            }
        }
        Ok(WorkloadChoice::Named(names))
    }
}

/// Whether a workload is one of this service.
fn belongs_to(workload: &str, service: &str) -> bool {
    let services = SERVICES.iter().filter(|one| one.name == service);
    let mut workloads = services.flat_map(|one| one.workloads);
    workloads.any(|one| one.name == workload)
}

#[cfg(test)]
mod tests {
    use sim_tests::services;

    use super::*;

    #[test]
    fn there_are_such_workloads() {
        for name in WORKLOADS {
            let mut all = services::WORKLOADS.iter();
            assert!(all.any(|workload| workload.name == *name), "{name}");
        }
    }

    #[test]
    fn workloads_are_counted_or_named() {
        let choice = |text: &str| text.parse::<WorkloadChoice>();
        assert_eq!(choice("6").unwrap(), WorkloadChoice::Drawn(6));
        let named = WorkloadChoice::Named(vec!["fifo", "fan_out", "fan_out"]);
        assert_eq!(choice("fifo,fan_out,fan_out").unwrap(), named);
        let topics = ["fan_out", "fifo_topic", "changing_subscriptions", "made_again"];
        assert_eq!(choice("sns").unwrap(), WorkloadChoice::Named(topics.to_vec()));
        for wrong in ["", "topic", "counter", "parked", "sns,"] {
            assert!(choice(wrong).is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn a_large_run_has_every_service() {
        // So many that those of one service alone are too few.
        let drawn = WorkloadChoice::Drawn(13).names(&mut Rng::new(1));
        assert_eq!(drawn.len(), 13);
        for service in ["sqs", "sns"] {
            assert!(drawn.iter().any(|name| belongs_to(name, service)), "{service}");
        }
    }
}

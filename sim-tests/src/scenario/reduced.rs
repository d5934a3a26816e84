//! Reduces a scenario to fewer faults, fewer clients or a shorter load. The remaining parts do not
//! change, because each draws from its own named generator.
//!
//! The network is the exception. turmoil draws all message latencies from one generator, so a cut
//! changes them. A cut scenario is therefore similar to the original run, but not a subset of it.

use std::fmt;
use std::time::Duration;

use super::Scenario;

/// What is left of a scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReducedScenario {
    /// Only these occurrences of faults, if given.
    pub only: Option<Vec<usize>>,
    /// Only these clients, if given.
    pub clients: Option<Vec<usize>>,
    /// Only so many seconds of load, if given.
    pub load_s: Option<u64>,
}

impl Scenario {
    /// The same with less in it.
    #[must_use]
    pub fn reduce(mut self, reduce: &ReducedScenario) -> Scenario {
        if let Some(only) = &reduce.only {
            self.schedule.retain(|occurrence| only.contains(&occurrence.number));
        }
        if let Some(clients) = &reduce.clients {
            self.clients.retain(|client| clients.contains(&client.number));
        }
        if let Some(load_s) = reduce.load_s {
            self.load_end = self.load_end.min(self.begin + Duration::from_secs(load_s));
            self.deadline = self.end();
            let load_end = self.load_end;
            self.schedule.retain(|occurrence| occurrence.at < load_end);
            for occurrence in &mut self.schedule {
                occurrence.until = occurrence.until.min(load_end);
            }
        }
        self
    }
}

/// As flags of the command line, each with a space before it.
impl fmt::Display for ReducedScenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lists = [("only", &self.only), ("clients", &self.clients)];
        for (name, list) in lists {
            if let Some(list) = list {
                let numbers: Vec<String> = list.iter().map(usize::to_string).collect();
                let space = if numbers.is_empty() { "" } else { " " };
                write!(f, " --{name}{space}{}", numbers.join(","))?;
            }
        }
        match self.load_s {
            Some(load_s) => write!(f, " --load {load_s}"),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_left_is_as_it_was() {
        let whole = Scenario::draw(1);
        assert!(whole.schedule.len() > 2 && whole.clients.len() > 2);
        let reduce =
            ReducedScenario { only: Some(vec![0, 2]), clients: Some(vec![1, 2]), load_s: None };
        let left = whole.clone().reduce(&reduce);
        let numbers: Vec<usize> = left.schedule.iter().map(|o| o.number).collect();
        assert_eq!(numbers, [0, 2]);
        assert_eq!(left.schedule[1].rng.seed(), whole.schedule[2].rng.seed());
        assert_eq!(left.schedule[1].at, whole.schedule[2].at);
        assert_eq!(left.clients[0].number, 1);
        assert_eq!(left.clients[0].workload, whole.clients[1].workload);
    }

    #[test]
    fn a_shorter_load_ends_faults_with_it() {
        let reduce = ReducedScenario { load_s: Some(5), ..ReducedScenario::default() };
        let left = Scenario::draw(1).reduce(&reduce);
        assert!(left.schedule.iter().all(|o| o.until <= left.load_end));
    }

    #[test]
    fn flags() {
        let reduce =
            ReducedScenario { only: Some(vec![]), clients: Some(vec![0, 3]), load_s: Some(7) };
        assert_eq!(reduce.to_string(), " --only --clients 0,3 --load 7");
    }
}

//! Operator-defined limits on concurrent function calls.

use std::collections::BTreeMap;
use std::num::NonZeroU16;
use std::sync::{Arc, Weak};

use parking_lot::Mutex;
use tokio::sync::Semaphore;

/// The limits and the calls in progress. Clones share the calls, so a limit covers all nodes of
/// `millrace dev` together.
#[derive(Clone, Debug, Default)]
pub struct FunctionCalls {
    /// Limits by function name. `None` is the default for all other functions.
    limits: BTreeMap<Option<String>, NonZeroU16>,
    /// Permits by function URL.
    running: Arc<Mutex<BTreeMap<String, Weak<Semaphore>>>>,
}

/// The limit of one function, for all its subscriptions together.
pub(crate) struct CallLimit {
    /// Maximum concurrent calls.
    pub max: usize,
    /// One permit for each call.
    pub permits: Arc<Semaphore>,
}

impl FunctionCalls {
    /// Adds a limit of the form `[NAME=]CALLS`. Returns `None` if it is malformed.
    pub fn add(&mut self, limit: &str) -> Option<()> {
        let (name, calls) = match limit.split_once('=') {
            Some(("", _)) => return None,
            Some((name, calls)) => (Some(name.to_owned()), calls),
            None => (None, limit),
        };
        self.limits.insert(name, calls.parse().ok()?);
        Some(())
    }

    /// The limit of the named function. Names that resolve to the same URL share their permits.
    pub(crate) fn of(&self, name: &str, url: String) -> Option<CallLimit> {
        let own = self.limits.get(&Some(name.to_owned()));
        let max = usize::from(own.or_else(|| self.limits.get(&None))?.get());
        let mut running = self.running.lock();
        let permits = running.get(&url).and_then(Weak::upgrade).unwrap_or_else(|| {
            let permits = Arc::new(Semaphore::new(max));
            running.retain(|_, permits| permits.strong_count() > 0);
            running.insert(url, Arc::downgrade(&permits));
            permits
        });
        Some(CallLimit { max, permits })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_function_has_its_own_limit_or_that_of_all() {
        let mut calls = FunctionCalls::default();
        assert!(
            ["0", "many", "orders=", "-1"]
                .iter()
                .all(|limit| calls.add(limit).is_none())
        );
        calls.add("orders=4").unwrap();
        assert!(calls.of("other", "b".to_owned()).is_none());
        calls.add("1").unwrap();
        assert_eq!(calls.of("orders", "a".to_owned()).unwrap().max, 4);
        let other = calls.of("other", "b".to_owned()).unwrap();
        let _call = other.permits.try_acquire().unwrap();
        let again = calls.clone().of("other", "b".to_owned()).unwrap();
        assert_eq!((again.max, again.permits.available_permits()), (1, 0));
    }
}

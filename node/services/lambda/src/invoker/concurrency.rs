//! Bounds a coordinator's invocations and their bytes: for each function, each account, and in all.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use tokio::sync::watch;

use super::call::{InvokeOutcome, LIMIT_EXCEEDED, RESERVED_EXCEEDED};

/// AWS's default quota of concurrent executions.
const ACCOUNT_CALLS_MAX: usize = 1_000;
const CALLS_MAX: usize = 10_000;
/// The payloads of one function. An account may have twice as much, and all four times as much.
const FUNCTION_BYTES_MAX: usize = 32 << 20;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    Function(ResourceKey),
    /// An account's functions in a region that have reserved concurrency, or those that have none.
    Account(String, String, bool),
    All,
}

#[derive(Default)]
struct Usage {
    calls: usize,
    bytes: usize,
    changed: watch::Sender<()>,
}

/// The invocations that wait or run. A scope without any has no entry.
#[derive(Default)]
pub(super) struct ConcurrencyTracker(Mutex<BTreeMap<Scope, Usage>>);

/// One invocation's share. Dropping it returns the share.
pub(super) struct ConcurrencySlot<'a> {
    of: &'a ConcurrencyTracker,
    scopes: [Scope; 3],
    bytes: usize,
}

impl ConcurrencyTracker {
    /// Counts an invocation, unless it is throttled.
    pub(super) fn admit(
        &self,
        function: &ResourceKey,
        reserved: Option<u32>,
        bytes: usize,
    ) -> Result<ConcurrencySlot<'_>, InvokeOutcome> {
        let mut all = self.0.lock();
        let scopes = with_room(&all, function, reserved, bytes)?;
        for scope in &scopes {
            let usage = all.entry(scope.clone()).or_default();
            usage.calls += 1;
            usage.bytes += bytes;
        }
        Ok(ConcurrencySlot { of: self, scopes, bytes })
    }

    /// Checks that there is room for an invocation of `bytes`.
    pub(super) fn check(
        &self,
        function: &ResourceKey,
        reserved: Option<u32>,
        bytes: usize,
    ) -> Result<(), InvokeOutcome> {
        with_room(&self.0.lock(), function, reserved, bytes).map(drop)
    }

    /// Tells when one of a function's invocations starts or ends. `None` if it has none.
    pub(super) fn watch(&self, function: &ResourceKey) -> Option<watch::Receiver<()>> {
        Some(self.0.lock().get(&Scope::Function(function.clone()))?.changed.subscribe())
    }

    /// Announces that one of a function's invocations has started. Returns how many it has.
    pub(super) fn started(&self, function: &ResourceKey) -> usize {
        self.0.lock().get(&Scope::Function(function.clone())).map_or(0, |usage| {
            usage.changed.send_replace(());
            usage.calls
        })
    }

    pub(super) fn is_idle(&self) -> bool {
        self.0.lock().is_empty()
    }

    /// Each function that has invocations, with their number.
    pub(super) fn functions(&self) -> Vec<(ResourceKey, usize)> {
        let of_function = |(scope, usage): (&Scope, &Usage)| match scope {
            Scope::Function(key) => Some((key.clone(), usage.calls)),
            _ => None,
        };
        self.0.lock().iter().filter_map(of_function).collect()
    }
}

/// An invocation's scopes, if all of them have room.
fn with_room(
    all: &BTreeMap<Scope, Usage>,
    function: &ResourceKey,
    reserved: Option<u32>,
    bytes: usize,
) -> Result<[Scope; 3], InvokeOutcome> {
    let account =
        Scope::Account(function.account.clone(), function.region.clone(), reserved.is_some());
    let scopes = [Scope::Function(function.clone()), account, Scope::All];
    let limits = [
        (
            reserved.map_or(usize::MAX, |calls| calls as usize),
            RESERVED_EXCEEDED,
            FUNCTION_BYTES_MAX,
        ),
        (ACCOUNT_CALLS_MAX, LIMIT_EXCEEDED, 2 * FUNCTION_BYTES_MAX),
        (CALLS_MAX, LIMIT_EXCEEDED, 4 * FUNCTION_BYTES_MAX),
    ];
    for (scope, (calls_max, reason, bytes_max)) in scopes.iter().zip(limits) {
        let (calls, held) = all.get(scope).map_or((0, 0), |usage| (usage.calls, usage.bytes));
        if calls >= calls_max {
            return Err(InvokeOutcome::Throttled(reason.to_owned()));
        }
        if held + bytes > bytes_max {
            return Err(InvokeOutcome::Throttled(LIMIT_EXCEEDED.to_owned()));
        }
    }
    Ok(scopes)
}

impl Drop for ConcurrencySlot<'_> {
    fn drop(&mut self) {
        let mut all = self.of.0.lock();
        for scope in &self.scopes {
            let Some(usage) = all.get_mut(scope) else { continue };
            usage.calls -= 1;
            usage.bytes -= self.bytes;
            usage.changed.send_replace(());
            if usage.calls == 0 {
                all.remove(scope);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_function_or_account_leaves_room_for_others() {
        let concurrency = ConcurrencyTracker::default();
        let fill = |account: &str, name: &str, reserved, bytes| {
            let (account, name) = (account.to_owned(), name.to_owned());
            let key = ResourceKey { account, name, ..ResourceKey::default() };
            Vec::from_iter(std::iter::from_fn(|| concurrency.admit(&key, reserved, bytes).ok()))
        };
        let slots = [
            fill("1", "busy", None, 0),
            fill("1", "late", None, 0),
            fill("1", "reserved", Some(3), 0),
            fill("2", "a", None, 8 << 20),
            fill("2", "b", None, 8 << 20),
            fill("2", "c", None, 8 << 20),
            fill("3", "a", None, 8 << 20),
        ];
        assert_eq!(slots.map(|slots| slots.len()), [1_000, 0, 3, 4, 4, 0, 4]);
        assert!(concurrency.0.lock().is_empty());
    }
}

//! Scheduled actions. An action's effect and its next time are in one record, so it runs once.

use api_wire::error::ApiError;
use api_wire::timestamp::{Timestamp, utc};
use chrono_tz::Tz;
use croner::Cron;

use crate::errors::{check_name, ensure, invalid};
use crate::generated::{PutScheduledUpdateGroupActionInput, specs};
use crate::group::{ActivitySubject, GroupSizeChange, SIZE_MAX, ScalingGroup, ScheduledScaling};

/// A time in the year 4990. `croner` searches until 5000, so from here it soon rejects a date that
/// never comes, such as 30 February.
const LATE_MS: u64 = 95_310_000_000_000;

impl ScalingGroup {
    /// Adds or replaces a scheduled action. It runs at its start time, and then by its recurrence.
    ///
    /// # Errors
    /// `ValidationError` if it is malformed or would never run. `AlreadyExists` if another action
    /// next runs at its start time.
    pub fn put_schedule(
        &mut self,
        input: &PutScheduledUpdateGroupActionInput,
        now_ms: u64,
    ) -> Result<(), ApiError> {
        let name = &input.scheduled_action_name;
        check_name(name)?;
        let sizes = GroupSizeChange {
            min: input.min_size,
            max: input.max_size,
            desired: input.desired_capacity,
        };
        ensure!(
            sizes != GroupSizeChange::default(),
            "MinSize, MaxSize or DesiredCapacity is required"
        );
        sizes.bounds(0, SIZE_MAX)?;
        let mut new = ScheduledScaling {
            id: self.schedules.remove(name).map_or_else(|| self.next_id(), |old| old.id),
            sizes,
            next_ms: 0,
            end_ms: input.end_time.map(Timestamp::as_millis),
            recurrence: input.recurrence.clone(),
            zone: input.time_zone.clone(),
        };
        ensure!(new.zone().is_some(), "TimeZone must be an IANA name, such as Europe/Paris");
        let is_valid = new.recurrence.is_none() || new.after(LATE_MS).is_some();
        ensure!(
            is_valid,
            "Recurrence must be a cron expression of five fields that matches a date"
        );
        let start = input.start_time.or(input.time).map(Timestamp::as_millis);
        let first = start.or_else(|| new.after(now_ms));
        new.next_ms = first.ok_or_else(|| invalid("StartTime or Recurrence is required"))?;
        ensure!(new.next_ms > now_ms, "Given start time is in the past");
        ensure!(new.is_active_until(new.next_ms), "EndTime is before the first run");
        if self.schedules.values().any(|other| Some(other.next_ms) == start) {
            let message = "Scheduled action with this scheduled start time already exists";
            return Err(ApiError::new(&specs::ALREADY_EXISTS_FAULT, message));
        }
        self.schedules.insert(name.clone(), new);
        Ok(())
    }

    /// Runs the due actions, or skips them while they are suspended. After an outage each runs
    /// once, in the order of their last missed times.
    pub(crate) fn run_schedules(&mut self, now_ms: u64) {
        let mut due = Vec::new();
        self.schedules.retain(|name, own| {
            if own.next_ms > now_ms {
                return true;
            }
            let last = own.at_or_before(own.end_ms.unwrap_or(now_ms).min(now_ms));
            due.push((last.max(Some(own.next_ms)), name.clone(), own.sizes));
            let next = own.after(now_ms).filter(|&next| own.is_active_until(next));
            own.next_ms = next.unwrap_or_default();
            next.is_some()
        });
        if self.is_suspended("ScheduledActions") {
            return;
        }
        due.sort_by_key(|(time, ..)| *time);
        for (_, name, sizes) in due {
            let actor = format!("the scheduled action {name} executed");
            if let Err(error) = self.resize(sizes, &format!("{actor} an"), now_ms) {
                self.record(ActivitySubject::Failed(error.message().into()), &actor, now_ms);
            }
        }
    }
}

impl ScheduledScaling {
    fn is_active_until(&self, time_ms: u64) -> bool {
        self.end_ms.is_none_or(|end| time_ms <= end)
    }

    fn after(&self, time_ms: u64) -> Option<u64> {
        let time = utc(time_ms - time_ms % 1000).with_timezone(&self.zone()?);
        let next = self.cron()?.find_next_occurrence(&time, false).ok()?;
        next.timestamp_millis().try_into().ok()
    }

    fn at_or_before(&self, time_ms: u64) -> Option<u64> {
        let time = utc(time_ms - time_ms % 1000).with_timezone(&self.zone()?);
        let last = self.cron()?.find_previous_occurrence(&time, true).ok()?;
        last.timestamp_millis().try_into().ok()
    }

    fn cron(&self) -> Option<Cron> {
        let text = self.recurrence.as_ref().filter(|text| text.is_ascii());
        text.filter(|text| text.split_whitespace().count() == 5)?.parse().ok()
    }

    fn zone(&self) -> Option<Tz> {
        self.zone.as_deref().unwrap_or("UTC").parse().ok()
    }
}

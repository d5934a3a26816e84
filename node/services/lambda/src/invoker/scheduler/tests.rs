use api_lambda::room::{Capacity, InvocationDemand, RunnerCapacity};
use tokio::sync::oneshot::Receiver;
use tokio::sync::oneshot::error::TryRecvError;

use super::*;

type Names = InvocationScheduler<&'static str>;

fn submit(scheduler: &mut Names, name: &'static str) -> (u64, Receiver<InvocationReport>) {
    let (done, ended) = oneshot::channel();
    let function = ResourceKey { name: name.to_owned(), ..ResourceKey::default() };
    let runtime = if name == "other" { "nodejs22.x" } else { "python3.12" }.to_owned();
    let demand = InvocationDemand { function: name.to_owned(), ..InvocationDemand::default() };
    let needs = RunnerRequirements { runtime, demand };
    (
        scheduler.submit(ScheduledInvocation { function, needs, bytes: 1, contents: name, done }),
        ended,
    )
}

fn poll(
    scheduler: &mut Names,
    runner: &str,
    sequence: u64,
    running: &[&str],
) -> Receiver<PollBatch<&'static str>> {
    let poll = RunnerPoll {
        runner: runner.to_owned(),
        sequence,
        runtimes: vec!["python3.12".to_owned()],
        room: RunnerCapacity::new(Capacity { processes: 5, memory_mb: 0 }),
        running: running.iter().map(|id| id.to_string()).collect(),
        ..RunnerPoll::default()
    };
    scheduler.poll(poll, Instant::now())
}

fn first_id(mut answer: Receiver<PollBatch<&str>>) -> String {
    answer.try_recv().unwrap().1.remove(0).0
}

fn report(scheduler: &mut Names, id: &str, ending: InvocationEnd) {
    scheduler.report(InvocationReport { id: id.to_owned(), ending, ..InvocationReport::default() });
}

#[test]
fn functions_take_turns_and_leave_room_for_another() {
    let s = &mut Names::new(String::new());
    let _jobs = ["other", "a", "a", "a", "a", "b", "c"].map(|name| submit(s, name));
    let (_, started) = poll(s, "r", 1, &[]).try_recv().unwrap();
    assert_eq!(Vec::from_iter(started.iter().map(|job| job.1)), ["a", "b", "c", "a"]);
    assert_eq!(s.counts(), [4, 3, 1]);
}

#[test]
fn a_job_is_handed_out_again_only_if_it_never_started() {
    let s = &mut Names::new(String::new());
    let (_, mut ended) = submit(s, "a");
    let lost = first_id(poll(s, "r", 1, &[]));
    let busy = first_id(poll(s, "r", 2, &[]));
    assert_eq!(poll(s, "r", 1, &[]).try_recv(), Err(TryRecvError::Closed));
    report(s, &lost, InvocationEnd::Succeeded);
    report(s, &busy, InvocationEnd::Busy);
    let started = first_id(poll(s, "r", 3, &[]));
    assert_eq!(poll(s, "r", 4, &[&started]).try_recv(), Err(TryRecvError::Empty));
    assert_eq!(ended.try_recv().unwrap_err(), TryRecvError::Empty);
    assert_eq!(poll(s, "r", 5, &[]).try_recv(), Err(TryRecvError::Empty));
    assert_eq!(ended.try_recv().unwrap_err(), TryRecvError::Closed);
}

#[test]
fn a_cancelled_job_is_cancelled_until_its_runner_knows() {
    let s = &mut Names::new(String::new());
    let (number, _) = submit(s, "a");
    let id = first_id(poll(s, "r", 1, &[]));
    let mut open = poll(s, "r", 2, &[&id]);
    s.cancel(number);
    assert_eq!(open.try_recv().unwrap().0, [&*id]);
    assert_eq!(poll(s, "r", 3, &[&id]).try_recv().unwrap().0, [id]);
}

#[test]
fn a_function_returns_to_its_runner_until_that_is_silent() {
    let s = &mut Names::new(String::new());
    let mut chosen = BTreeSet::new();
    for sequence in 0..10 {
        let polls = ["p", "q", "r"].map(|runner| (runner, poll(s, runner, sequence, &[])));
        submit(s, "a");
        let (runner, answer) = polls.into_iter().find(|(_, answer)| !answer.is_empty()).unwrap();
        report(s, &first_id(answer), InvocationEnd::Succeeded);
        chosen.insert(runner);
    }
    assert_eq!(chosen.len(), 1);
    let ((_, mut ended), sent) = (submit(s, "a"), Instant::now());
    first_id(poll(s, "r", 10, &[]));
    s.expire(sent + LEASE);
    assert_eq!(ended.try_recv().unwrap_err(), TryRecvError::Empty);
    s.expire(Instant::now() + LEASE + LEASE_MARGIN);
    assert_eq!(ended.try_recv().unwrap_err(), TryRecvError::Closed);
    assert_eq!(s.counts(), [0, 0, 0]);
}

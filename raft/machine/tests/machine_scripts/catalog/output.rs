//! Formats the catalog's answers as the one-line outputs that the scripts expect.
//!
//! The files in `testscripts/catalog` contain this text. So a change of format here means rewriting
//! them, while a change to the records' Rust types does not.

use raft_machine::command::catalog::{CatalogAnswer, RejectionReason, ResourceRecord};
use raft_machine::command::move_tasks::MoveTask;

pub(super) fn format_answer(answer: CatalogAnswer) -> String {
    match answer {
        CatalogAnswer::Done(_) => "done".into(),
        CatalogAnswer::Resource(queue) => format_queue(&queue),
        CatalogAnswer::MoveTask(task) => format_task(&task),
        CatalogAnswer::Node(node) => format!("node {}", node.node_id),
        CatalogAnswer::Rejected(rejection) => {
            let reason =
                RejectionReason::try_from(rejection.reason).expect("a reason of this version");
            format!("rejected: {reason:?} {}", rejection.subject)
        }
    }
}

pub(super) fn format_task(task: &MoveTask) -> String {
    let id = String::from_utf8_lossy(&task.id);
    let destination = task.destination.as_ref().map_or("its sources", |to| &to.name);
    let to_move = task.to_move().map_or("?".into(), |count| count.to_string());
    let mut output = format!("{}: {id} to {destination} {:?}", task.number, task.status());
    output += &format!(" moved {} of {to_move}", task.moved());
    output += &format!(" started {} rate {}", task.started_ms, task.rate_max);
    if !task.failure.is_empty() {
        output += &format!(" failure {}", task.failure);
    }
    output
}

pub(super) fn format_queue(queue: &ResourceRecord) -> String {
    let name = queue.key.clone().unwrap_or_default().name;
    let attributes: Vec<String> =
        queue.attributes.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let tags =
        if queue.tags.is_empty() { String::new() } else { format!(" tags {:?}", queue.tags) };
    let growths = queue.growths.iter();
    let growths: String = growths
        .map(|growth| format!(" beyond {} at {}", growth.partitions, growth.at_ms))
        .collect();
    format!(
        "{name} version {} created {} modified {} groups {:?} {}{tags}{growths}",
        queue.version,
        queue.created_ms,
        queue.modified_ms,
        queue.partitions,
        attributes.join(" ")
    )
}

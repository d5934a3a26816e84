//! Resolves an operator's group argument: an id (`g2` or `2`), `catalog`, or a queue name.

use anyhow::ensure;
use raft::types::GroupId;

use super::pb;

/// Parses a group id. Returns `None` for a queue name.
pub fn number(what: &str) -> Option<u64> {
    match what {
        "catalog" => Some(GroupId::CATALOG.0),
        what => what.strip_prefix('g').unwrap_or(what).parse().ok(),
    }
}

/// Returns the named group, or all partitions of the named queue.
///
/// # Errors
/// If nothing matches, or queues in several accounts or regions have that name.
pub fn groups<'a>(status: &'a pb::ClusterStatus, what: &str) -> anyhow::Result<Vec<&'a pb::Group>> {
    if let Some(number) = number(what) {
        let group = status.groups.iter().find(|group| group.id == number);
        let group = group.ok_or_else(|| {
            anyhow::anyhow!("there is no group {what}; `millrace status` names groups and queues")
        })?;
        return Ok(vec![group]);
    }
    let is_meant = |group: &&pb::Group| match &group.queue {
        Some(queue) => queue == what || queue.ends_with(&format!("/{what}")),
        None => false,
    };
    let groups: Vec<&pb::Group> = status.groups.iter().filter(is_meant).collect();
    ensure!(
        !groups.is_empty(),
        "there is no queue {what}; `millrace status` names groups and queues"
    );
    ensure!(
        groups.iter().all(|group| group.queue == groups[0].queue),
        "several queues are named {what}; specify one as account/region/name"
    );
    Ok(groups)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_have_numbers_and_queues_names() {
        let group = |id, queue: Option<&str>| pb::Group {
            id,
            queue: queue.map(str::to_owned),
            ..pb::Group::default()
        };
        let status = pb::ClusterStatus {
            groups: vec![
                group(0, None),
                group(1, Some("000000000000/us-east-1/orders")),
                group(2, Some("000000000000/us-east-1/orders")),
                group(3, Some("000000000000/us-east-1/twice")),
                group(4, Some("111111111111/us-east-1/twice")),
            ],
            ..pb::ClusterStatus::default()
        };
        let meant = |what| {
            let groups = groups(&status, what).map_err(|e| e.to_string())?;
            Ok::<_, String>(groups.iter().map(|group| group.id).collect::<Vec<_>>())
        };
        assert_eq!(meant("catalog"), Ok(vec![0]));
        assert_eq!(meant("2"), Ok(vec![2]));
        assert_eq!(meant("g2"), Ok(vec![2]));
        assert_eq!(meant("orders"), Ok(vec![1, 2]));
        assert_eq!(meant("111111111111/us-east-1/twice"), Ok(vec![4]));
        assert!(meant("twice").unwrap_err().contains("several queues"));
        assert!(meant("order").unwrap_err().contains("no queue order"));
        assert!(meant("g9").unwrap_err().contains("no group g9"));
    }
}

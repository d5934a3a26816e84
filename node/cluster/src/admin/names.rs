//! Resolves an operator's group argument: an id (`g2` or `2`), `catalog`, or a queue name.

use anyhow::ensure;
use raft::types::GroupId;

use super::pb;

/// Parses a group id. Returns `None` for a queue name.
pub fn number(selector: &str) -> Option<u64> {
    match selector {
        "catalog" => Some(GroupId::CATALOG.0),
        selector => selector.strip_prefix('g').unwrap_or(selector).parse().ok(),
    }
}

/// Returns the named group, or all partitions of the named queue.
///
/// # Errors
/// If nothing matches, or queues in several accounts or regions have that name.
pub fn groups<'a>(
    status: &'a pb::ClusterStatus,
    selector: &str,
) -> anyhow::Result<Vec<&'a pb::Group>> {
    if let Some(number) = number(selector) {
        let group = status.groups.iter().find(|group| group.id == number);
        let group = group.ok_or_else(|| {
            anyhow::anyhow!(
                "there is no group {selector}; `millrace status` names groups and queues"
            )
        })?;
        return Ok(vec![group]);
    }
    let is_selected = |group: &&pb::Group| match &group.queue {
        Some(queue) => queue == selector || queue.ends_with(&format!("/{selector}")),
        None => false,
    };
    let groups: Vec<&pb::Group> = status.groups.iter().filter(is_selected).collect();
    ensure!(
        !groups.is_empty(),
        "there is no queue {selector}; `millrace status` names groups and queues"
    );
    ensure!(
        groups.iter().all(|group| group.queue == groups[0].queue),
        "several queues are named {selector}; specify one as account/region/name"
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
        let selected = |selector| {
            let groups = groups(&status, selector).map_err(|e| e.to_string())?;
            Ok::<_, String>(groups.iter().map(|group| group.id).collect::<Vec<_>>())
        };
        assert_eq!(selected("catalog"), Ok(vec![0]));
        assert_eq!(selected("2"), Ok(vec![2]));
        assert_eq!(selected("g2"), Ok(vec![2]));
        assert_eq!(selected("orders"), Ok(vec![1, 2]));
        assert_eq!(selected("111111111111/us-east-1/twice"), Ok(vec![4]));
        assert!(selected("twice").unwrap_err().contains("several queues"));
        assert!(selected("order").unwrap_err().contains("no queue order"));
        assert!(selected("g9").unwrap_err().contains("no group g9"));
    }
}

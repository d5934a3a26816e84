//! Formats the output of `millrace cluster`.

use node_cluster::admin::{pb, status};

use crate::OutputFormat;

/// Prints the full state of the cluster.
pub(super) fn show(status: &pb::ClusterStatus, output: OutputFormat) -> anyhow::Result<()> {
    match output {
        OutputFormat::Table => print!("{}", status::table(status)),
        OutputFormat::Json => println!("{}", serde_json::to_string_pretty(status)?),
    }
    Ok(())
}

/// Prints the cluster's feature level and the level that each node supports.
pub(super) fn show_levels(status: &pb::ClusterStatus, output: OutputFormat) -> anyhow::Result<()> {
    match output {
        OutputFormat::Table => print!("{}", status::levels(status)),
        OutputFormat::Json => {
            let node = |n: &pb::Node| {
                serde_json::json!({
                    "id": n.id, "version": n.version, "level": n.level, "held": n.held, "alive": n.alive,
                })
            };
            let shown = serde_json::json!({
                "level": status.level,
                "held": status.nodes.iter().any(|n| n.held),
                "groups_below": status.groups_below,
                "nodes": status.nodes.iter().map(node).collect::<Vec<_>>(),
            });
            println!("{}", serde_json::to_string_pretty(&shown)?);
        }
    }
    Ok(())
}

/// Prints how to start another node. If operators use certificates, nodes need them too.
pub(super) fn show_next_node(
    status: &pb::ClusterStatus,
    has_certificate: bool,
    output: OutputFormat,
) -> anyhow::Result<()> {
    let security = if has_certificate { "--peer-tls-dir CERTIFICATES" } else { "--insecure-peers" };
    let number = status.nodes.iter().map(|node| node.id).max().unwrap_or(0) + 1;
    let seeds: Vec<&str> = status.nodes.iter().map(|node| node.peer.as_str()).collect();
    let seeds = seeds.join(",");
    match output {
        OutputFormat::Json => {
            let shown = serde_json::json!({"node_id": number, "seeds": seeds, "renumber": true, "join": true});
            println!("{}", serde_json::to_string_pretty(&shown)?);
        }
        OutputFormat::Table => println!(
            "Start the node with an empty data directory. Add the other nodes' settings for \
             access control and encryption. It joins automatically and takes its \
             share of replicas and leaders:\n\n    millrace server --join --node-id {number} \
             --renumber --data-dir DIR --advertise HOST {security} --seeds {seeds}\n"
        ),
    }
    Ok(())
}

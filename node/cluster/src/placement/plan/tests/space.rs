//! Disks of different sizes.

use super::*;

const GIB: u64 = 1 << 30;

fn large(id: u64) -> PlacedGroup {
    PlacedGroup { bytes: Some(GIB), ..group(id, &[1, 2, 3]) }
}

#[test]
fn replacements_go_where_they_fit() {
    let mut nodes = nodes("1 2 3! 4 5");
    nodes[3].free = FreeSpace { bytes: GIB * 3 / 2, bulk_bytes: 0 };
    let mut groups = [1, 2, 3, 4].map(large);
    groups[0].is_video = true;
    let planned = plan(&nodes, &groups, 3, FOUR);
    let targets: Vec<u64> = planned.iter().map(|group| group.replicas[2]).collect();
    assert_eq!(targets, [5, 4, 5, 5]);
}

#[test]
fn a_small_disk_is_relieved_and_not_filled_again() {
    let mut nodes = nodes("1 2 3 4");
    let mut groups: Vec<PlacedGroup> = (0..12).map(large).collect();
    for round in 0.. {
        let used = shares(&groups)[&1].0 as u64 * GIB;
        nodes[0].free.bytes = (4 * GIB).saturating_sub(used);
        let planned = plan(&nodes, &groups, 3, FOUR);
        if planned.is_empty() {
            break;
        }
        for changed in planned {
            let at = changed.id as usize;
            groups[at] = changed;
        }
        assert!(round < 50, "it does not come to rest");
    }
    assert_eq!(shares(&groups)[&1].0, 3);
}

//! `millrace apply` and `export` take every kind of resource to an empty cluster.

use std::fs;

use harness::{Dev, PortBlock, TestLoad, raw};

use super::Shell;

const EVERY_KIND: &str = include_str!("../../clients/python/cli/resources.toml");
const JARS: &str = r#"
[applications.job]
RuntimeEnvironment = "FLINK-1_20"
ServiceExecutionRole = "roles.app"
Code = "job.jar"
"#;
const SAME: &str = "Nothing to change.\n";

#[test]
fn an_export_fills_an_empty_cluster() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let flags = ["--ephemeral", "--no-runner"];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    let endpoint = format!("http://{}", ports.address(0));
    let shell = Shell { directory: directory.path(), endpoint };
    let apply = |text: &str| {
        fs::write(directory.path().join("file.toml"), text).unwrap();
        shell.ok("apply file.toml")
    };
    shell.write_zip("count.zip", "");
    shell.write_zip("job.jar", "old");
    let mut source = format!("{EVERY_KIND}{JARS}");
    apply(&source);
    assert_eq!(apply(&source), SAME);

    shell.write_zip("job.jar", "new");
    let changes = [
        ("Hours = 72", "Hours = 12"),
        ("\"front\"", "\"back\""),
        ("'one'", "'two'"),
        ("Parallelism = 2", "Parallelism = 3"),
        (", old = \"yes\" }", ", new = \"yes\" }"),
        ("MaxSize = 10", "MaxSize = 20"),
        ("ScalingAdjustment = 3", "ScalingAdjustment = 4"),
        ("Statistic = \"Maximum\"", "ExtendedStatistic = \"p90\""),
        (" AND ", " AND NOT "),
    ];
    for (old, new) in changes {
        assert!(source.contains(old), "{old}");
        source = source.replace(old, new);
    }
    let updated = apply(&source.replace("DesiredCapacity = 1", "DesiredCapacity = 5"));
    assert!(updated.contains("update applications.job ZipFileContent"), "{updated}");
    assert!(!updated.contains("DesiredCapacity"), "{updated}");
    assert_eq!(apply(&source), SAME);
    // What the file omits stays.
    apply("[alarms.slow]\nThreshold = 0.75");
    source = source.replace("Threshold = 0.5", "Threshold = 0.75");

    let saved = shell.ok("export");
    assert!(changes.iter().all(|(_, new)| saved.contains(&new[2..])), "{saved}");
    assert!(saved.contains("\"scaling-groups.fleet:more\""), "{saved}");
    assert!(!saved.contains("TargetTracking-") && !saved.contains("000000000000"), "{saved}");
    assert_eq!(raw(ports.address(0), "POST", "/_millrace/reset", &[], b"").unwrap().status, 200);
    assert!(!shell.ok("export").contains('['));
    apply(&saved);
    assert_eq!(shell.ok("export"), saved);
    assert_eq!(apply(&saved), SAME);
    assert_eq!(apply(&source), SAME);
    let group = shell.json("scaling show fleet");
    assert_eq!(group[0]["ScalingPolicies"][0]["Alarms"][0]["AlarmName"], "billing: backlog/high");
    dev.stop();
}

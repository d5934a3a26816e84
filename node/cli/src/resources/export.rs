//! `millrace export`: writes an account's resources in one region as a declarative file.

use std::fmt::Write;

use anyhow::Context;
use node_client::ApiConnection;
use serde_json::{Value, json};

use super::names::{ApplyScope, DeclaredKind, DeclaredResources, KINDS};
use super::read::{describe, is_pending, list};
use super::schema::{LINKS, SCHEMA, items, members, trim};

const HEADER: &str = "\
# Made by `millrace export`. Load it with `millrace apply FILE`.
# Left out: messages and other data; IAM, KMS keys, launch templates, Glue and log groups;
# streams' policies, consumers and shard metrics; topics' replays, SMS and push settings;
# functions' versions, aliases, permissions and asynchronous settings; layers;
# scaling groups' capacity, schedules and notifications; applications' state and snapshots;
# and any other setting that the file has no key for.
";

pub(super) async fn export(
    client: &mut ApiConnection,
    mut scope: ApplyScope,
) -> anyhow::Result<String> {
    let (mut file, mut all) = (HEADER.to_owned(), DeclaredResources::new());
    for (kind, section, ..) in KINDS {
        for name in list(client, kind).await.with_context(|| format!("cannot list {section}"))? {
            let found = describe(client, kind, &name, &scope.arn(kind, &name)).await;
            let found = found.with_context(|| format!("cannot read {section}.{name}"))?;
            let Some(mut found) = found else { continue };
            scope.learn(&name, &found);
            if let Some(omitted) = leave_out(kind, &name, &mut found) {
                eprintln!("Left out of {section}.{name}: {omitted}");
                writeln!(file, "# Left out of {section}.{name}: {omitted}")?;
            }
            if !found.is_null() {
                all.insert((kind, name), trim(&SCHEMA[section], &found).unwrap_or_default());
            }
        }
    }
    scope.make_portable(&mut all);
    for ((kind, name), settings) in &all {
        let is_bare = name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
        // The escapes of JSON are valid in TOML.
        let key = if is_bare { name.clone() } else { json!(name).to_string() };
        let path = format!("{}.{key}", kind.section());
        writeln!(file, "\n[{path}]{}", lines(settings))?;
        for key in LINKS {
            let mut links: Vec<String> = items(&settings[key]).iter().map(lines).collect();
            // Services list them by random ids.
            links.sort();
            file.extend(links.iter().map(|link| format!("\n[[{path}.{key}]]{link}\n")));
        }
    }
    Ok(file)
}

/// Removes what the file cannot express, and names it.
fn leave_out(kind: DeclaredKind, name: &str, found: &mut Value) -> Option<String> {
    match kind {
        DeclaredKind::Function => {
            found["Code"] = json!(format!("{name}.zip"));
            Some(format!("its code; put {name}.zip beside the file"))
        }
        DeclaredKind::Application if found["CodeMD5"].is_string() => {
            found["Code"] = json!(format!("{name}.jar"));
            Some(format!("its code; put {name}.jar beside the file"))
        }
        DeclaredKind::Topic => {
            let all = found["Subscriptions"].as_array_mut()?;
            let count = all.extract_if(.., |one| is_pending(one)).count();
            (count > 0).then(|| format!("unconfirmed subscriptions ({count})"))
        }
        DeclaredKind::DeliveryStream => {
            let s3 = &found["ExtendedS3DestinationConfiguration"];
            let conversion = &s3["DataFormatConversionConfiguration"];
            let converts = !conversion.is_null() && conversion["Enabled"] != false;
            (s3.is_null() || converts || s3["S3BackupMode"] == "Enabled").then(|| {
                *found = Value::Null;
                "everything, because it has a conversion, a backup or another destination than S3"
                    .to_owned()
            })
        }
        _ => None,
    }
}

fn lines(settings: &Value) -> String {
    let own = members(settings).filter(|(key, _)| !LINKS.contains(&key.as_str()));
    let lines = own.map(|(key, value)| {
        // TOML has no null, so a document with one is written as a string.
        let toml = serde_json::from_value::<toml::Value>(value.clone());
        format!("\n{key} = {}", toml.unwrap_or_else(|_| value.to_string().into()))
    });
    lines.collect()
}

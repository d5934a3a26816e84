//! The declarative file of `millrace apply`, `millrace export` and `millrace dev --init`.
//!
//! `apply` checks the file, reads what exists, plans all calls, and only then sends them. It uses
//! the public API, keeps no state and deletes nothing. `deploy/docs/resources.md` has the rules.

use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};
use api_policy::PolicyJson;
use base64::prelude::{BASE64_STANDARD, Engine};
use clap::Args;
use node_client::terminal::{escape, escape_json};
use node_client::{ApiConnection, ApiTarget, text};
use raft::env::Env;
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};

use self::names::{ApplyScope, DeclaredKind, DeclaredResources, KINDS};
use self::plan::{ApplyPlan, ApplyStep, is_same_link, take};
use self::schema::{LINKS, SCHEMA, items, members};
use crate::OutputFormat;

mod alarms;
mod applications;
mod call;
mod export;
mod names;
mod plan;
mod read;
mod schema;
mod xml;

/// Flags of `apply`.
#[derive(Args, Debug)]
pub struct ApplyFlags {
    /// A TOML file of resources, such as `millrace export` writes.
    file: PathBuf,
    /// Show the changes without making them.
    #[arg(long)]
    dry_run: bool,
    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    output: OutputFormat,
    #[command(flatten)]
    target: ApiTarget,
}

pub(crate) async fn apply(env: &Env, mut flags: ApplyFlags) -> anyhow::Result<()> {
    let file = ResourceFile::read(&flags.file)?;
    flags.target.region = flags.target.region.or(file.region.clone());
    let mut client = flags.target.client(env).await?;
    let mut report = Vec::new();
    for mut step in file.plan(&mut client).await.context("nothing was changed")? {
        if !flags.dry_run {
            run(&mut step, &mut client).await.context("stopped; earlier changes remain")?;
        }
        let ApplyStep { action, resource, detail, .. } = step;
        if matches!(flags.output, OutputFormat::Table) {
            writeln!(
                std::io::stdout(),
                "{}",
                escape(format!("{action} {resource} {detail}").trim_end())
            )?;
        }
        report.push(json!({"Action": action, "Resource": resource, "Detail": detail}));
    }
    let count = report.iter().filter(|step| step["Action"] != "skip").count();
    let summary = match flags.output {
        OutputFormat::Json => json!({"DryRun": flags.dry_run, "Changes": report}).to_string(),
        OutputFormat::Table if count == 0 => "Nothing to change.".to_owned(),
        OutputFormat::Table if flags.dry_run => "Dry run: nothing was changed.".to_owned(),
        OutputFormat::Table => format!("Changes made: {count}."),
    };
    Ok(writeln!(std::io::stdout(), "{}", escape_json(&summary))?)
}

pub(crate) async fn export(env: &Env, target: &ApiTarget) -> anyhow::Result<()> {
    let mut client = target.client(env).await?;
    let scope = scope(&mut client).await?;
    let mut file = export::export(&mut client, scope).await?;
    // TOML leaves some control characters as they are, and its literal strings have no escapes.
    if std::io::stdout().is_terminal() {
        file = escape_json(&file);
    }
    Ok(std::io::stdout().write_all(file.as_bytes())?)
}

/// A file whose keys and types are valid.
#[derive(Clone, Debug, Default)]
pub struct ResourceFile {
    region: Option<String>,
    /// The paths of zip files start here.
    directory: PathBuf,
    resources: DeclaredResources,
}

impl ResourceFile {
    /// Reads and checks a file.
    ///
    /// # Errors
    /// If it cannot be read, is not TOML, or has an unknown key or a wrong type.
    pub fn read(path: &Path) -> anyhow::Result<ResourceFile> {
        let read = || ResourceFile::parse(&std::fs::read_to_string(path)?);
        let mut file = read().with_context(|| format!("cannot use {}", path.display()))?;
        file.directory = path.with_file_name("");
        Ok(file)
    }

    fn parse(source: &str) -> anyhow::Result<ResourceFile> {
        let mut file = ResourceFile::default();
        for (section, all) in members(&toml::from_str(source)?) {
            if let ("Region", Some(region)) = (section.as_str(), all.as_str()) {
                file.region = Some(region.to_owned());
                continue;
            }
            let Some(kind) = DeclaredKind::of(section) else {
                bail!("{section} is unknown; use {}", KINDS.map(|row| row.1).join(", "));
            };
            ensure!(all.is_object(), "write each of the {section} as [{section}.NAME]");
            for (name, settings) in members(all) {
                file.resources.insert((kind, name.clone()), check(kind, name, settings.clone())?);
            }
        }
        Ok(file)
    }

    /// Applies the file without a report. The file's `Region` overrides `region`.
    ///
    /// # Errors
    /// If a difference cannot be updated, or a call fails.
    pub async fn init(
        &self,
        endpoint: &str,
        region: &str,
        access_key_id: &str,
        secret_access_key: &str,
    ) -> anyhow::Result<()> {
        let mut target = ApiTarget::at(endpoint.parse()?);
        target.region = Some(self.region.as_deref().unwrap_or(region).to_owned());
        let mut client = target.client(&Env::real()?).await?;
        client.sign_with(access_key_id, secret_access_key);
        for mut step in self.plan(&mut client).await? {
            run(&mut step, &mut client).await?;
        }
        Ok(())
    }

    async fn plan(&self, client: &mut ApiConnection) -> anyhow::Result<Vec<ApplyStep>> {
        let (mut scope, mut all) = (scope(client).await?, Vec::new());
        for (&(kind, ref name), settings) in alarms::in_order(&self.resources) {
            let path = || format!("{}.{name}", kind.section());
            let arn = &scope.arn(kind, name);
            let found = read::describe(client, kind, name, arn).await.with_context(path)?;
            let current = &found.unwrap_or_default();
            scope.learn(name, current);
            let mut wanted = settings.clone();
            if kind == DeclaredKind::Application {
                applications::load_code(&self.directory, &mut wanted, current)
                    .with_context(path)?;
            }
            let wanted = self.resolve(&scope, wanted, current).with_context(path)?;
            let (region, steps) = (&scope.region, &mut all);
            ApplyPlan { kind, name, arn, region, current, steps }.add(wanted).with_context(path)?;
        }
        all.sort_by_key(|step| step.is_link);
        Ok(all)
    }

    /// Gives settings the form that the services take and return.
    fn resolve(
        &self,
        scope: &ApplyScope,
        mut wanted: Value,
        current: &Value,
    ) -> anyhow::Result<Value> {
        scope.resolve(&mut wanted, &self.resources)?;
        let normalize = |policy: Value| {
            let mut policy = PolicyJson::new(policy)?;
            policy.normalize(&scope.region);
            serde_json::from_str::<Value>(&policy.into_json()).ok()
        };
        let policy = serde_json::from_str(text(&current["Policy"])).ok().and_then(normalize);
        if policy.is_some() && policy == normalize(wanted["Policy"].clone()) {
            take(&mut wanted, &["Policy"]);
        }
        if let Some(path) = take(&mut wanted, &["Code"])["Code"].as_str() {
            let path = self.directory.join(path);
            let zip = std::fs::read(&path);
            let zip = zip.with_context(|| format!("cannot read {}", path.display()))?;
            if current["CodeSha256"] != BASE64_STANDARD.encode(digest(&SHA256, &zip)) {
                wanted["Code"] = json!({"ZipFile": BASE64_STANDARD.encode(zip)});
            }
        }
        Ok(wanted)
    }
}

fn check(kind: DeclaredKind, name: &str, mut settings: Value) -> anyhow::Result<Value> {
    let (section, is_fifo) = (kind.section(), name.ends_with(".fifo"));
    let path = format!("{section}.{name}");
    // The names of other kinds become parts of URLs.
    let is_free = matches!(kind, DeclaredKind::Alarm | DeclaredKind::ScalingGroup);
    ensure!(
        !name.is_empty() && (is_free || call::encode(name) == name),
        "{path} has an invalid name"
    );
    ensure!(settings.get("fifo").is_none(), "quote a name with a dot: [{section}.\"{name}.fifo\"]");
    schema::check(&SCHEMA[section], &mut settings, &path)?;
    for key in ["FifoQueue", "FifoTopic"] {
        let fits = take(&mut settings, &[key]).get(key).is_none_or(|given| *given == is_fifo);
        ensure!(fits, "{path}: {key} is true exactly if the name ends in .fifo");
        if is_fifo && SCHEMA[section].get(key).is_some() {
            settings[key] = json!(true);
        }
    }
    for key in LINKS {
        let links = items(&settings[key]);
        for link in links {
            let same = links.iter().filter(|other| is_same_link(link, other));
            ensure!(same.count() == 1, "{path}.{key} has two entries for the same target");
        }
    }
    Ok(settings)
}

async fn scope(client: &mut ApiConnection) -> anyhow::Result<ApplyScope> {
    let account = text(&client.identity().await?["Account"]).to_owned();
    Ok(ApplyScope { account, region: client.region().to_owned(), policies: Default::default() })
}

async fn run(step: &mut ApplyStep, client: &mut ApiConnection) -> anyhow::Result<()> {
    let failed = format!("cannot {} {} {}", step.action, step.resource, step.detail);
    for call in std::mem::take(&mut step.calls) {
        call.send(client).await.context(failed.trim_end().to_owned())?;
    }
    Ok(())
}

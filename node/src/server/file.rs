//! The configuration file. Its values become the defaults of the flags, so clap applies the
//! precedence: a flag, then a variable, then the file.
//!
//! A flag's key is its field's name. A struct with `#[group(id = "tier")]` is the table `tier`, and
//! its keys omit the prefix `tier_`. Errors never quote a value, because it may be a secret.

use std::any::TypeId;
use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};

use anyhow::{Context, anyhow, bail};
use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Args, Command};
use toml::{Table, Value};

use super::ServerSettings;

/// The values of each flag, by its id. clap needs defaults that live as long as the process.
type Defaults = BTreeMap<String, Vec<&'static str>>;

/// Reads the settings in the file at `path`, except those that are `given` as flags or variables.
pub(crate) fn read(path: &Path, given: &ArgMatches) -> anyhow::Result<Defaults> {
    let name = path.display();
    let text = std::fs::read_to_string(path).with_context(|| format!("cannot read {name}"))?;
    let server = ServerSettings::augment_args(Command::new("server"));
    let mut defaults =
        parse(&server, &text).with_context(|| format!("{name} is not a valid configuration"))?;
    defaults
        .retain(|id, _| matches!(given.value_source(id), None | Some(ValueSource::DefaultValue)));
    Ok(defaults)
}

/// Replaces the defaults of the flags of `server`.
pub(crate) fn apply(server: Command, mut defaults: Defaults) -> Command {
    server.mut_args(|mut arg| {
        let Some(values) = defaults.remove(arg.get_id().as_str()) else { return arg };
        if is::<PathBuf>(&arg) {
            // clap's own parser rejects an empty path, which turns some settings off.
            arg = arg.value_parser(OsStringValueParser::new().map(PathBuf::from));
        }
        // An item of an array may contain commas.
        arg.value_delimiter(None).default_values(values)
    })
}

fn parse(server: &Command, text: &str) -> anyhow::Result<Defaults> {
    let file: Table = toml::from_str(text).map_err(|error| {
        let before = text.bytes().take(error.span().map_or(0, |span| span.start));
        anyhow!("line {}: {}", before.filter(|byte| *byte == b'\n').count() + 1, error.message())
    })?;
    let settings =
        server.get_arguments().filter(|arg| arg.get_id() != "config" && !arg.is_hide_set());
    let by_key = BTreeMap::from_iter(settings.map(|arg| (key(server, arg), arg)));
    let mut entries = Vec::new();
    for (name, value) in file {
        match value {
            Value::Table(table)
                if server.get_groups().any(|group| group.get_id() == name.as_str()) =>
            {
                entries.extend(table.into_iter().map(|(key, it)| (format!("{name}.{key}"), it)));
            }
            value => entries.push((name, value)),
        }
    }
    let mut defaults = Defaults::new();
    for (key, value) in entries {
        let Some(arg) = by_key.get(&key) else {
            let flag = key.replace(['_', '.'], "-");
            match by_key.iter().find(|(_, arg)| arg.get_long() == Some(&flag)) {
                Some((known, _)) => bail!("unknown key `{key}`; write `{known}`"),
                None => bail!("unknown key `{key}`; `millrace server --help` lists the settings"),
            }
        };
        let values = values(arg, value).with_context(|| format!("invalid value for `{key}`"))?;
        defaults.insert(arg.get_id().to_string(), values);
    }
    Ok(defaults)
}

/// A flag's key, such as `node_id` or `tier.url`.
fn key(server: &Command, arg: &Arg) -> String {
    let id = arg.get_id().as_str();
    match server.get_groups().find(|group| group.get_args().any(|member| member == id)) {
        Some(group) => {
            let table = group.get_id();
            format!("{table}.{}", id.strip_prefix(&format!("{table}_")).unwrap_or(id))
        }
        None => id.to_owned(),
    }
}

fn values(arg: &Arg, value: Value) -> anyhow::Result<Vec<&'static str>> {
    let items = match (value, arg.get_value_delimiter()) {
        (Value::Array(items), Some(_)) => items,
        (_, Some(_)) => bail!("expected an array of strings"),
        (value, None) => vec![value],
    };
    items.into_iter().map(|item| Ok(&*checked(arg, item)?.leak())).collect()
}

/// A value as the flag would take it.
fn checked(arg: &Arg, value: Value) -> anyhow::Result<String> {
    let is_text = is::<String>(arg) || is::<PathBuf>(arg);
    let text = match value {
        Value::String(text) if is_text => return Ok(text),
        _ if is_text => bail!("expected a string"),
        Value::Boolean(switch) if is::<bool>(arg) => switch.to_string(),
        _ if is::<bool>(arg) => bail!("expected true or false"),
        Value::String(text) => text,
        Value::Integer(number) => number.to_string(),
        other => bail!("unexpected {}", other.type_str()),
    };
    let alone = Arg::new("value").value_parser(arg.get_value_parser().clone());
    if let Err(error) = Command::new("file").arg(alone).try_get_matches_from(["file", "--", &text])
    {
        // clap's own message quotes the value.
        bail!(error.source().map_or_else(|| error.kind().to_string(), ToString::to_string));
    }
    Ok(text)
}

fn is<T: 'static>(arg: &Arg) -> bool {
    arg.get_value_parser().type_id() == TypeId::of::<T>()
}

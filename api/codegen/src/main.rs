//! Generates each service's `generated.rs` from its model and its `operations.toml`.
//!
//! `model` reads AWS's model, `service` applies the overrides and finds the shapes that are needed,
//! `types` maps shapes to Rust types and rules, and `emit` writes the file. See `README.md`.

mod emit;
mod model;
mod names;
mod operations;
mod pattern;
mod routes;
mod service;
mod types;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

use model::ServiceModel;
use service::ServiceDefinition;

const USAGE: &str = "usage:
  api-codegen                               regenerate every generated.rs
  api-codegen import SERVICE MODEL.json.gz  copy a model of botocore to api/models/SERVICE.json
      [OPERATION...]                        with only these operations";

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match &arguments[..] {
        [] => {
            for job in jobs()? {
                let code = job.generate()?;
                // An unchanged file keeps its time, so that its crate is not compiled again.
                if !job.is_current(&code) {
                    fs::write(&job.output, code)?;
                    println!("wrote {}", job.output.display());
                }
            }
            Ok(())
        }
        [command, service, sources, operations @ ..] if command == "import" => {
            let mut models = sources.split(',').map(read_compressed);
            let mut model = models.next().context(USAGE)??;
            for other in models {
                model.merge(other?);
            }
            if !model.is_rest() {
                model.operations.values_mut().for_each(|operation| operation.http = None);
            }
            if !operations.is_empty() {
                model.keep_only(operations);
            }
            Ok(fs::write(model_path(service), model.to_json()?)?)
        }
        _ => bail!(USAGE),
    }
}

/// The files of one service.
struct Job {
    model: PathBuf,
    operations: PathBuf,
    output: PathBuf,
}

impl Job {
    fn generate(&self) -> Result<String> {
        let generate = || {
            let mut model: ServiceModel = serde_json::from_str(&read(&self.model)?)?;
            let extension = self.operations.with_file_name("extension.json");
            if extension.exists() {
                model.extend(serde_json::from_str(&read(&extension)?)?)?;
            }
            let config = toml::from_str(&read(&self.operations)?)?;
            emit::file(&ServiceDefinition::new(model, config)?)
        };
        generate().with_context(|| format!("cannot generate from {}", self.operations.display()))
    }

    fn is_current(&self, code: &str) -> bool {
        read(&self.output).is_ok_and(|committed| committed == code)
    }
}

/// One job for each directory of `api/services` that has an `operations.toml`, and one for the
/// example that the tests compile.
fn jobs() -> Result<Vec<Job>> {
    let mut jobs = Vec::new();
    for entry in fs::read_dir(api().join("services"))? {
        let entry = entry?;
        jobs.push(Job {
            model: model_path(&entry.file_name().to_string_lossy()),
            operations: entry.path().join("operations.toml"),
            output: entry.path().join("src/generated.rs"),
        });
    }
    let example = api().join("codegen/tests/example");
    jobs.push(Job {
        model: example.join("model.json"),
        operations: example.join("operations.toml"),
        output: example.join("generated.rs"),
    });
    jobs.retain(|job| job.operations.exists() || job.output.exists());
    Ok(jobs)
}

fn read_compressed(path: &str) -> Result<ServiceModel> {
    let file = fs::File::open(path).with_context(|| format!("cannot open {path}"))?;
    let json = std::io::read_to_string(flate2::read::GzDecoder::new(file))?;
    Ok(serde_json::from_str(&json)?)
}

fn api() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn model_path(service: &str) -> PathBuf {
    api().join(format!("models/{service}.json"))
}

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_files_are_current() {
        let jobs = jobs().unwrap();
        assert!(!jobs.is_empty());
        for job in jobs {
            assert!(
                job.is_current(&job.generate().unwrap()),
                "{} is out of date: run `cargo run -p api-codegen`",
                job.output.display()
            );
        }
    }
}

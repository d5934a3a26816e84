//! The `chaos` program.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::rc::Rc;
use std::time::Duration;

use anyhow::{Context, ensure};
use chaos::journal::{self, ChaosEvent, ChaosLog};
use chaos::options::{ChaosCommand, Cli, RunFlags, TargetKind};
use chaos::plan::ChaosPlan;
use chaos::target::ChaosTarget;
use chaos::target::kubernetes::{HelmRelease, KubernetesTarget};
use chaos::target::local::LocalTarget;
use chaos::{clients, disk_probe, faults, judge, record, report, run, sandbox, schedule};
use clap::Parser;
use tokio::task::LocalSet;

/// Not judged: nothing was wrong as far as the run went, but it did not come to its end.
const UNFINISHED: u8 = 2;

fn main() -> ExitCode {
    match execute(Cli::parse().command) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("chaos: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn execute(command: ChaosCommand) -> anyhow::Result<ExitCode> {
    match command {
        ChaosCommand::Run(options) => {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            let outside = options.target == TargetKind::Local && !sandbox::is_inside();
            let code = LocalSet::new().block_on(&runtime, async {
                if outside { sandbox::enter().await } else { run_and_judge(&options).await }
            });
            // A thread may still wait for standard input.
            runtime.shutdown_background();
            code
        }
        ChaosCommand::Judge { directory } => verdict(&directory),
        ChaosCommand::Clients { directory } => clients::run(&directory).map(|()| ExitCode::SUCCESS),
        ChaosCommand::Faults => {
            for fault in faults::FAULTS {
                println!("{:<16} {}", fault.name, fault.description);
            }
            Ok(ExitCode::SUCCESS)
        }
    }
}

async fn run_and_judge(options: &RunFlags) -> anyhow::Result<ExitCode> {
    let interrupted = sandbox::interrupted()?;
    let mut plan = plan(options)?;
    let directory = options.directory.clone();
    let directory = directory
        .unwrap_or_else(|| format!("chaos-run-{}-{}", plan.seed, record::unix_ms() / 1000).into());
    std::fs::create_dir(&directory).with_context(|| directory.display().to_string())?;
    let directory = directory.canonicalize()?;
    let journal = Rc::new(ChaosLog::create(&directory)?);
    journal.note(format!("seed {}, directory {}", plan.seed, directory.display()));
    let target = match options.target {
        TargetKind::Local => {
            sandbox::hide_namespaces()?;
            let (binary, before) = binaries(options)?;
            plan.endpoints = LocalTarget::endpoints(plan.nodes);
            plan.versions = before
                .iter()
                .chain([&binary])
                .map(|path| version(path))
                .collect::<Result<_, _>>()?;
            plan.write(&directory)?;
            disk_probe::watch(&directory, journal.clone())?;
            let flags = &options.server_flag;
            let local = LocalTarget::launch(
                &plan,
                directory.clone(),
                journal.clone(),
                binary,
                before,
                flags,
            )
            .await?;
            if options.restore {
                let scenario = restore(options, &plan, &directory, &local);
                let code = interrupted.run_until_cancelled(scenario).await;
                return code.unwrap_or(Ok(ExitCode::from(UNFINISHED)));
            }
            ChaosTarget::Local(Box::new(local))
        }
        TargetKind::Kubernetes => {
            let kubernetes = KubernetesTarget::find(HelmRelease {
                name: options.release.clone(),
                namespace: options.namespace.clone(),
                partition_hook: options.partition_hook.clone(),
                image_after: options.image_after.clone(),
            });
            let target = ChaosTarget::Kubernetes(kubernetes.await?);
            plan.nodes = target.members().len() as u64;
            if let ChaosTarget::Kubernetes(kubernetes) = &target {
                plan.endpoints.clone_from(&options.endpoint);
                if plan.endpoints.is_empty() {
                    plan.endpoints = kubernetes.forward()?;
                }
                plan.versions = kubernetes.versions().await;
            }
            plan.write(&directory)?;
            target
        }
    };
    run::run(&plan, &directory, target, journal, interrupted).await?;
    let code = verdict(&directory)?;
    if code == ExitCode::SUCCESS && !options.keep_data {
        remove_data(&plan, &directory);
    }
    Ok(code)
}

async fn restore(
    options: &RunFlags,
    plan: &ChaosPlan,
    directory: &Path,
    local: &LocalTarget,
) -> anyhow::Result<ExitCode> {
    clients::restore::run(plan, directory, local).await?;
    local.end().await?;
    for entry in journal::read(directory)? {
        if let ChaosEvent::Wrong { rule, what: description } = entry.event {
            anyhow::bail!("{rule}: {description}");
        }
    }
    if !options.keep_data {
        remove_data(plan, directory);
        std::fs::remove_dir_all(directory.join("backups"))?;
    }
    println!("PASSED");
    Ok(ExitCode::SUCCESS)
}

fn remove_data(plan: &ChaosPlan, directory: &Path) {
    // The disk of the last founder is a mount, which goes with us.
    for node in 1..=plan.nodes + plan.schedule.len() as u64 {
        let _ = std::fs::remove_dir_all(directory.join(format!("node-{node}")));
    }
}

fn plan(options: &RunFlags) -> anyhow::Result<ChaosPlan> {
    let file = options.schedule.as_deref().map(schedule::ScheduleFile::read).transpose()?;
    let from_file = file.as_ref();
    let minutes = options.minutes.map(|minutes| minutes * 60.0);
    let load_s = minutes.or_else(|| from_file?.load_s).unwrap_or(180.0);
    let calm_s = (options.calm as f64).min(load_s / 2.0);
    let local = options.target == TargetKind::Local;
    let steady = (1..=options.queues).map(|queue| format!("steady-{queue}"));
    let fifo = (1..=options.queues).map(|queue| format!("steady-{queue}.fifo"));
    let mut plan = ChaosPlan {
        seed: options.seed,
        nodes: options.nodes.or_else(|| from_file?.nodes).unwrap_or(3),
        load_ms: (load_s * 1000.0) as u64,
        calm_ms: (calm_s * 1000.0) as u64,
        drain_ms: options.drain * 1000,
        pause_ms_max: options.pause_max * 1000,
        endpoints: Vec::new(),
        steady: steady.chain(fifo).collect(),
        rate: options.rate,
        seldom: options.seldom,
        workloads: Vec::new(),
        partitions: 1,
        partitions_max: 1,
        fifo_partitions: 1,
        checkpoint_bytes: 0,
        clock_slack_ms: if local { 0 } else { options.clock_slack },
        versions: Vec::new(),
        schedule: Vec::new(),
    };
    plan.draw_load(&options.workloads);
    if !local {
        // How a release is set is not known; these are what rules have to allow for.
        plan.partitions_max = 64;
    }
    plan.schedule = match file {
        Some(file) => file.fault,
        None => {
            schedule::draw(plan.seed, Duration::from_secs_f64(load_s - calm_s), &kinds(options)?)
        }
    };
    Ok(plan)
}

fn kinds(options: &RunFlags) -> anyhow::Result<Vec<&'static faults::ChaosFault>> {
    let Some(names) = &options.faults else {
        return Ok(match options.target {
            TargetKind::Local => faults::DEFAULT_FAULTS.to_vec(),
            TargetKind::Kubernetes => faults::DEFAULT_KUBERNETES_FAULTS.to_vec(),
        });
    };
    let known = |name: &String| {
        faults::by_name(name).with_context(|| format!("there is no fault {name:?}"))
    };
    names.iter().map(known).collect()
}

fn binaries(options: &RunFlags) -> anyhow::Result<(PathBuf, Option<PathBuf>)> {
    let beside = std::env::current_exe()?.with_file_name("millrace");
    let binary = options.binary.clone().unwrap_or(beside);
    let before = options.binary_before.as_ref().map(|path| path.canonicalize()).transpose()?;
    let hint = "build it with `cargo build -p node`, or say --binary";
    let binary = binary.canonicalize().with_context(|| format!("{}: {hint}", binary.display()))?;
    Ok((binary, before))
}

fn version(binary: &Path) -> anyhow::Result<String> {
    let output = std::process::Command::new(binary).arg("--version").output();
    let output = output.with_context(|| binary.display().to_string())?;
    ensure!(output.status.success(), "{} does not say its version", binary.display());
    let text = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    Ok(format!("{text} ({})", binary.display()))
}

fn verdict(directory: &Path) -> anyhow::Result<ExitCode> {
    let judged = judge::judge(directory)?;
    print!("{}", report::write(directory, &judged)?);
    println!("\nThe report is {}", directory.join("report.html").display());
    Ok(match (judged.violations.is_empty(), judged.interrupted) {
        (true, false) => ExitCode::SUCCESS,
        (true, true) => ExitCode::from(UNFINISHED),
        (false, _) => ExitCode::FAILURE,
    })
}

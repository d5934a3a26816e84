//! `millrace sql`: queries on the records of streams. SQLite runs them in this process, over
//! virtual tables that read through the public API. `deploy/docs/sql.md` is the manual.

use std::io::{IsTerminal, stderr, stdin};
use std::sync::Arc;

use futures::future::BoxFuture;
use node_client::ApiTarget;
use node_client::terminal::note;
use raft::env::Env;
use tokio::signal::unix::{SignalKind, signal};

use crate::scan::ScanSource;

mod join;
mod json;
mod output;
mod prompt;
mod query;
mod record;
mod scan;
mod syntax;
mod table;

/// Flags of `sql`.
#[derive(clap::Args, Debug)]
pub struct SqlFlags {
    /// Queries, separated by semicolons [default: a prompt, or standard input].
    query: Option<String>,
    /// Print new records as they arrive. To start earlier, add WHERE arrived > ago('1h').
    #[arg(long)]
    follow: bool,
    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    output: output::ResultFormat,
    #[command(flatten)]
    target: ApiTarget,
}

/// Runs the command. The future is boxed so that it is compiled in this crate.
///
/// # Errors
/// If a query fails, except at the prompt.
pub fn run(flags: SqlFlags, env: Env) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async { tokio::task::spawn_blocking(move || session(&flags, &env)).await? })
}

fn session(flags: &SqlFlags, env: &Env) -> anyhow::Result<()> {
    let source = || Arc::new(ScanSource::new(&flags.target, env, flags.follow));
    let run = |script: &str, source: Arc<ScanSource>| {
        let mut statements = syntax::statements(script).into_iter();
        statements.try_for_each(|span| query::run(script, span, &source, flags.output))
    };
    if let Some(script) = &flags.query {
        return run(script, source());
    }
    if !stdin().is_terminal() || !stderr().is_terminal() {
        return run(&std::io::read_to_string(stdin())?, source());
    }
    note(prompt::HELP);
    let mut prompt = prompt::SqlPrompt::open();
    while let Some(script) = prompt.read()? {
        let source = source();
        let cancel = source.cancel.clone();
        let mut ctrl_c = signal(SignalKind::interrupt())?;
        let interrupt = tokio::spawn(async move {
            ctrl_c.recv().await;
            cancel.cancel();
        });
        if let Err(error) = run(&script, source) {
            node_client::report(&error);
        }
        interrupt.abort();
    }
    Ok(())
}

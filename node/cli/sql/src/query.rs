//! Runs one statement, in a database of its own.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use anyhow::{Result, ensure};
use node_client::exit::usage;
use rusqlite::config::DbConfig;
use rusqlite::functions::FunctionFlags;
use rusqlite::hooks::{AuthAction, AuthContext, Authorization};
use rusqlite::{Connection, Error};

use crate::json::{self, JsonPath};
use crate::output::{self, ResultFormat};
use crate::scan::ScanSource;
use crate::table::{PLAN_MARK, StreamTable};
use crate::{record, syntax};

/// The number of SQLite's instructions between two checks for Ctrl-C.
const CANCEL_STEPS: i32 = 10_000;
const NOT_FOLLOWABLE: &str = "--follow filters and projects one stream, and cannot group, sort or \
    join; for continuous results, run a Flink application: see `millrace analytics --help`";

/// Runs the statement at `span`, and prints its rows.
pub(crate) fn run(
    script: &str,
    span: Range<usize>,
    source: &Arc<ScanSource>,
    format: ResultFormat,
) -> Result<()> {
    let sql = &script[span.clone()];
    let (rewritten, paths) = syntax::extract_paths(sql);
    let mut db = open(source)?;
    declare_streams(&db, sql, source, &paths).map_err(|error| match error {
        Error::SqlInputError { msg, offset: offset @ 0.., .. } => {
            let offset = span.start + offset as usize;
            let advice = if msg.starts_with("no such column") {
                "\nnext: for a member of the record's JSON, write data->>'NAME'"
            } else {
                ""
            };
            usage(&format!("{msg} at {}{advice}", syntax::point_at(script, offset)))
        }
        error => usage(&error.to_string()),
    })?;
    // `data` may be a subquery's column. Then the hidden column is missing, or is that of an outer
    // stream, which adds a reference.
    let is_same = count_references(&mut db, sql) == count_references(&mut db, &rewritten);
    let original = db.prepare(sql)?;
    let names = Vec::from_iter(original.column_names());
    ensure!(original.readonly() && !names.is_empty(), usage("only queries are supported"));
    let sql = &syntax::convert_times(if is_same { &rewritten } else { sql });
    ensure!(!source.follow || can_follow(&db, sql)?, usage(NOT_FOLLOWABLE));
    let printed = output::print(&names, db.prepare(sql)?.query([])?, format, source);
    printed.map_err(|error| source.failure.lock().take().unwrap_or(anyhow::anyhow!("{error}")))
}

fn open(source: &ScanSource) -> Result<Connection> {
    let mut db = Connection::open_in_memory()?;
    // A sort keeps runs of 4 MB in memory, and two more threads write them to disk.
    db.execute_batch("PRAGMA temp_store = FILE; PRAGMA cache_size = -4000")?;
    db.query_row("PRAGMA threads = 2", [], |_| Ok(()))?;
    // Otherwise a misspelt "name" silently becomes a string.
    db.set_db_config(DbConfig::SQLITE_DBCONFIG_DQS_DML, false)?;
    json::register(&db)?;
    let flags = FunctionFlags::SQLITE_UTF8 | FunctionFlags::SQLITE_DETERMINISTIC;
    db.create_scalar_function("ago", 1, flags, |call| {
        let age: String = call.get(0)?;
        let time =
            node_client::parse_time(&age).map_err(|it| Error::UserFunctionError(it.into()))?;
        Ok(record::format_time(time))
    })?;
    let cancel = source.cancel.clone();
    db.progress_handler(CANCEL_STEPS, Some(move || cancel.is_cancelled()))?;
    Ok(db)
}

/// Takes each table that SQLite misses for a stream. So nobody needs the right to list streams.
fn declare_streams(
    db: &Connection,
    sql: &str,
    source: &Arc<ScanSource>,
    paths: &[JsonPath],
) -> rusqlite::Result<()> {
    let mut previous = None;
    while let Err(error) = db.prepare(sql) {
        let (Error::SqlInputError { msg, .. } | Error::SqliteFailure(_, Some(msg))) = &error else {
            return Err(error);
        };
        let missing = msg.strip_prefix("no such table: ").map(str::to_owned);
        let name = missing.filter(|name| previous.as_ref() != Some(name)).ok_or(error)?;
        previous = Some(name.clone());
        let (source, paths) = (source.clone(), paths.to_vec());
        StreamTable { name, source, paths }.register(db)?;
    }
    Ok(())
}

/// How often a valid statement refers to the `data` of a stream, or to a path in it.
fn count_references(db: &mut Connection, sql: &str) -> Option<usize> {
    let count = Arc::new(AtomicUsize::new(0));
    let counter = count.clone();
    let hook = move |access: AuthContext<'_>| {
        if let AuthAction::Read { column_name, .. } = access.action {
            counter.fetch_add(column_name.starts_with("data").into(), Relaxed);
        }
        Authorization::Allow
    };
    db.authorizer(Some(hook)).ok()?;
    db.prepare(sql).ok()?;
    Some(count.load(Relaxed))
}

/// Whether the outermost loop reads the only stream, and nothing waits for its end.
fn can_follow(db: &Connection, sql: &str) -> Result<bool> {
    let explain = |prefix: &str, column: &str| -> rusqlite::Result<Vec<String>> {
        let mut statement = db.prepare(&format!("EXPLAIN {prefix} {sql}"))?;
        statement.query_map([], |row| row.get(column))?.collect()
    };
    let plan = explain("QUERY PLAN", "detail")?;
    let waits = |step: &String| step.contains(PLAN_MARK) || step.contains("TEMP B-TREE");
    Ok(plan.first().is_some_and(|step| step.contains(PLAN_MARK))
        && !plan[1..].iter().any(waits)
        && !explain("", "opcode")?.iter().any(|opcode| opcode.starts_with("Agg")))
}

//! A stream as a virtual table. Constraints only narrow what is read: SQLite checks them again.
#![expect(unsafe_code, reason = "rusqlite's traits for virtual tables prescribe a C layout")]

use std::borrow::Cow;
use std::cell::RefCell;
use std::ffi::{CStr, CString, c_int};
use std::hash::{DefaultHasher, Hasher};
use std::ops::Range;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use anyhow::Context as _;
use rusqlite::types::{Value, ValueRef};
use rusqlite::vtab::IndexConstraintOp::*;
use rusqlite::vtab::{Context, Filters, IndexInfo, Module, VTab, VTabConnection, VTabCursor};
use rusqlite::{Connection, Error, Result, ffi};

use crate::join::{LocalCopy, hash_value};
use crate::json::JsonPath;
use crate::record::{ARRIVED, COLUMNS, SHARD, SqlRecord, parse_time};
use crate::scan::{ScanBounds, ScanSource, StreamScan};
use crate::syntax::path_column;

/// Marks the scan of a stream in `EXPLAIN QUERY PLAN`.
pub(crate) const PLAN_MARK: &str = "(stream)";
const BAD_TIME: &str =
    "compare arrived with ago('1h'), datetime(...), or a UTC time such as '2026-01-31 12:00'";

/// A stream in a query.
#[derive(Clone)]
pub(crate) struct StreamTable {
    pub(crate) name: String,
    pub(crate) source: Arc<ScanSource>,
    pub(crate) paths: Vec<JsonPath>,
}

impl StreamTable {
    pub(crate) fn register(self, db: &Connection) -> Result<()> {
        const MODULE: Module<Table> = Module::eponymous_only_module().without_rowid();
        db.create_module(self.name.clone().as_str(), &MODULE, Some(AssertUnwindSafe(self)))
    }

    fn fail(&self, error: anyhow::Error) -> Error {
        *self.source.failure.lock() = Some(error);
        Error::ModuleError(String::new())
    }
}

#[repr(C)]
struct Table {
    base: ffi::sqlite3_vtab,
    stream: StreamTable,
    plans: RefCell<Vec<Plan>>,
}

/// One way to read the table at one place in the query.
#[derive(Default)]
struct Plan {
    arguments: Vec<Argument>,
    /// The bounds that all loops have had so far. The others depend on the outer row.
    common: Option<ScanBounds>,
    copy: Option<Arc<LocalCopy>>,
}

enum Argument {
    Shard,
    From,
    To,
    At,
    /// The value of this column in a join.
    Key(usize),
}

// SAFETY: only `base` is not `Send`. Its pointers belong to the connection, which owns the table.
unsafe impl Send for Table {}

// SAFETY: the type is `repr(C)` and starts with SQLite's base.
unsafe impl VTab for Table {
    type Aux = AssertUnwindSafe<StreamTable>;
    type Cursor<'a> = Cursor<'a>;

    fn connect(
        _: &mut VTabConnection,
        stream: Option<&Self::Aux>,
        _module: &str,
        _database: &str,
        _table: &str,
        _: &[&str],
    ) -> Result<(Cow<'static, CStr>, Table)> {
        let stream = stream.expect("`register` passes the stream").0.clone();
        let paths = (0..stream.paths.len()).map(|n| path_column(n) + " BLOB HIDDEN,");
        let schema = format!(
            "CREATE TABLE x({COLUMNS}, {} PRIMARY KEY(sequence_number, subsequence_number)) \
             WITHOUT ROWID",
            String::from_iter(paths)
        );
        let (base, plans) = Default::default();
        Ok((CString::new(schema)?.into(), Table { base, stream, plans }))
    }

    fn best_index(&self, info: &mut IndexInfo) -> Result<bool> {
        let (mut plan, mut rows) = (Plan::default(), 1e6);
        let all = info.constraints().map(|it| (it.is_usable(), it.column(), it.operator()));
        for (n, (is_usable, column, operator)) in Vec::from_iter(all).into_iter().enumerate() {
            let argument = match (column as usize, operator) {
                (ARRIVED, SQLITE_INDEX_CONSTRAINT_GT | SQLITE_INDEX_CONSTRAINT_GE) => {
                    Argument::From
                }
                (ARRIVED, SQLITE_INDEX_CONSTRAINT_LT | SQLITE_INDEX_CONSTRAINT_LE) => Argument::To,
                (ARRIVED, SQLITE_INDEX_CONSTRAINT_EQ) => Argument::At,
                (column, SQLITE_INDEX_CONSTRAINT_EQ) => match info.rhs_value(n)? {
                    Some(_) if column == SHARD => Argument::Shard,
                    None if !self.stream.source.follow => Argument::Key(column),
                    _ => continue,
                },
                _ => continue,
            };
            // SQLite would start a loop for each value of an IN.
            if is_usable && !info.is_in_constraint(n)? && info.collation(n)? == "BINARY" {
                // Bounds count for little, or SQLite would scan once for each side of an OR.
                rows *= if matches!(argument, Argument::Key(_)) { 1e-4 } else { 0.85 };
                plan.arguments.push(argument);
                info.constraint_usage(n).set_argv_index(plan.arguments.len() as c_int);
            }
        }
        info.set_estimated_cost(rows + 10.0);
        info.set_estimated_rows(rows as i64 + 10);
        info.set_idx_str(PLAN_MARK)?;
        info.set_idx_num(self.plans.borrow().len() as c_int);
        self.plans.borrow_mut().push(plan);
        Ok(true)
    }

    fn open(&self) -> Result<Cursor<'_>> {
        Ok(Cursor { base: Default::default(), table: self, rows: Rows::Empty, record: None })
    }
}

impl Plan {
    /// Starts a loop. The first one reads the stream, and later ones share a copy.
    fn start(&mut self, stream: &StreamTable, values: &Filters<'_>) -> anyhow::Result<Rows> {
        let (mut bounds, mut key) = (ScanBounds::default(), DefaultHasher::new());
        for (n, argument) in self.arguments.iter().enumerate() {
            let value: Value = values.get(n)?;
            let value = ValueRef::from(&value);
            let time = || value.as_str().ok().and_then(parse_time).context(BAD_TIME);
            match argument {
                _ if value == ValueRef::Null => return Ok(Rows::Empty),
                Argument::Shard => bounds.shard = value.as_str().ok().map(str::to_owned),
                Argument::From => bounds.from_ms = bounds.from_ms.max(Some(time()?)),
                Argument::To => bounds.to_ms = Some(time()?.min(bounds.to_ms.unwrap_or(u64::MAX))),
                Argument::At => (bounds.from_ms, bounds.to_ms) = (Some(time()?), Some(time()?)),
                Argument::Key(_) => hash_value(value, &mut key),
            }
        }
        let scan = |bounds: &ScanBounds| StreamScan::start(&stream.source, &stream.name, bounds);
        let Some(common) = &mut self.common else {
            return Ok(Rows::Scan(scan(self.common.insert(bounds))));
        };
        let from = common.from_ms.take_if(|ms| Some(*ms) != bounds.from_ms);
        let to = common.to_ms.take_if(|ms| Some(*ms) != bounds.to_ms);
        let copy = match self.copy.take().filter(|_| from.or(to).is_none()) {
            Some(copy) => copy,
            None => Arc::new(LocalCopy::load(scan(common), |it| self.hash(stream, it))?),
        };
        self.copy = Some(copy.clone());
        Ok(Rows::Copy(copy.find(key.finish() as u32, &bounds), copy))
    }

    fn hash(&self, stream: &StreamTable, record: &SqlRecord) -> u32 {
        let mut key = DefaultHasher::new();
        for argument in &self.arguments {
            if let Argument::Key(column) = argument {
                hash_value(record.column(*column, &stream.paths, &mut String::new()), &mut key);
            }
        }
        key.finish() as u32
    }
}

#[repr(C)]
struct Cursor<'a> {
    base: ffi::sqlite3_vtab_cursor,
    table: &'a Table,
    rows: Rows,
    record: Option<SqlRecord>,
}

enum Rows {
    Empty,
    Scan(StreamScan),
    Copy(Range<usize>, Arc<LocalCopy>),
}

// SAFETY: the type is `repr(C)` and starts with SQLite's base.
unsafe impl VTabCursor for Cursor<'_> {
    fn filter(&mut self, plan: c_int, _: Option<&CStr>, values: &Filters<'_>) -> Result<()> {
        let Table { stream, plans, .. } = self.table;
        let rows = plans.borrow_mut()[plan as usize].start(stream, values);
        self.rows = rows.map_err(|error| stream.fail(error))?;
        self.next()
    }

    fn next(&mut self) -> Result<()> {
        let record = match &mut self.rows {
            Rows::Empty => Ok(None),
            Rows::Scan(scan) => scan.next(),
            Rows::Copy(positions, copy) => positions.next().map(|it| copy.read(it)).transpose(),
        };
        self.record = record.map_err(|error| self.table.stream.fail(error))?;
        Ok(())
    }

    fn eof(&self) -> bool {
        self.record.is_none()
    }

    fn column(&self, result: &mut Context, column: c_int) -> Result<()> {
        let (paths, mut text) = (&self.table.stream.paths, String::new());
        let record = self.record.as_ref();
        result.set_result(record.map(|it| it.column(column as usize, paths, &mut text)))
    }

    fn rowid(&self) -> Result<i64> {
        Err(Error::ModuleError("a stream has no rowid".to_owned()))
    }
}

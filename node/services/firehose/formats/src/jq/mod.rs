//! Partition keys by JQ, evaluated by jaq. [`bounds`] keeps an expression from harming the node.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use api_firehose::formats::Query;
use jaq_core::data::JustLut;
use jaq_core::load::parse::{BinaryOp, Def, Term};
use jaq_core::load::{self, Arena, File, Loader};
use jaq_core::native::{self, Fun, bome};
use jaq_core::{Compiler, Ctx, Error, Filter, RunPtr, ValR, Vars};
use jaq_json::{Num, Val};
use parking_lot::Mutex;

mod bounds;

/// AWS's limit for a processor's parameter.
const EXPRESSION_BYTES_MAX: usize = 5_120;
/// jaq's parser may recurse for each byte. Only the used part of a stack takes memory.
const PARSER_STACK_BYTES: usize = 128 << 20;
const CACHED_MAX: usize = 128;

type Data = JustLut<Val>;

pub(crate) struct Program {
    filter: Filter<Data>,
    names: Vec<String>,
}

/// Compiles an expression. That takes milliseconds, so recent programs are cached.
pub(crate) fn compiled(expression: &str) -> Result<Arc<Program>, String> {
    static CACHE: Mutex<BTreeMap<String, Arc<Program>>> = Mutex::new(BTreeMap::new());
    let cached = CACHE.lock().get(expression).cloned();
    if let Some(program) = cached {
        return Ok(program);
    }
    let program = std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(PARSER_STACK_BYTES);
        thread.spawn_scoped(scope, || compile(expression)).ok()?.join().ok()
    });
    let program = program.unwrap_or_else(|| Err("could not be compiled".to_owned()));
    let program = Arc::new(program.map_err(|reason| format!("The JQ expression {reason}."))?);
    let mut cache = CACHE.lock();
    if cache.len() >= CACHED_MAX {
        cache.pop_first();
    }
    cache.insert(expression.to_owned(), program.clone());
    Ok(program)
}

fn compile(expression: &str) -> Result<Program, String> {
    if expression.len() > EXPRESSION_BYTES_MAX {
        return Err(format!("is longer than {EXPRESSION_BYTES_MAX} bytes"));
    }
    let arena = Arena::default();
    let mut body = load::parse(expression, |parser| parser.term()).ok_or("has a syntax error")?;
    let names = names(&body).ok_or("must end in an object with fixed keys, such as {id: .id}")?;
    bounds::enforce(&mut body)?;
    // jaq takes a syntax tree only as a definition.
    let mut definitions: Vec<Def<&str>> = jaq_core::defs().chain(jaq_std::defs()).collect();
    definitions.push(Def { name: "main", args: Vec::new(), body });
    let modules = Loader::new(definitions).load(&arena, File { code: "main", path: () });
    let compiler = Compiler::default().with_funs(functions());
    let filter = modules.ok().and_then(|modules| compiler.compile(modules).ok());
    let filter = filter.ok_or("has an undefined variable")?;
    Ok(Program { filter, names })
}

fn names(term: &Term<&str>) -> Option<Vec<String>> {
    match term {
        Term::BinOp(_, BinaryOp::Pipe(_), last) => names(last),
        Term::Obj(members) => members.iter().map(|(key, _)| bounds::literal(key)).collect(),
        _ => None,
    }
}

/// jaq's native functions and ours. Its own `fromjson` has no depth limit.
fn functions() -> impl Iterator<Item = Fun<Data>> {
    let own: [(&str, RunPtr<Data>); 4] = [
        (bounds::TIME_GUARD, |(_, value)| bome(bounds::time(value))),
        (bounds::GUARD, |(_, value)| bome(bounds::small(value))),
        ("fromjson", |(_, value)| bome(from_json(&value))),
        ("tonumber", |(_, value)| bome(to_number(&value))),
    ];
    let own = own.map(|(name, run)| native::run::<Data>((name, native::v(0), run)));
    let json = jaq_json::funs().filter(|(name, ..)| *name != "fromjson");
    jaq_core::funs().chain(jaq_std::funs()).chain(json).chain(own)
}

fn from_json(value: &Val) -> ValR<Val> {
    match value {
        Val::TStr(json) => serde_json::from_slice(json).map_err(Error::str),
        _ => Err(Error::str("fromjson needs a string")),
    }
}

/// Accepts leading zeros, as jq 1.6 does.
fn to_number(value: &Val) -> ValR<Val> {
    let text = scalar(value).unwrap_or_default();
    let number = text.parse().map(Num::Int).or_else(|_| text.parse().map(Num::Float));
    number.map(Val::Num).map_err(|_| Error::typ(value.clone(), "number"))
}

fn scalar(value: &Val) -> Option<String> {
    match value {
        Val::TStr(text) => String::from_utf8(text.to_vec()).ok(),
        Val::Num(Num::Float(number)) if !number.is_finite() => None,
        Val::Num(_) | Val::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}

impl Query for Program {
    fn names(&self) -> Vec<String> {
        self.names.clone()
    }

    fn keys(&self, record: &[u8]) -> Result<BTreeMap<String, String>, String> {
        let input: Val = serde_json::from_slice(record)
            .map_err(|error| format!("The record is not one JSON value: {error}."))?;
        let context = Ctx::<Data>::new(&self.filter.lut, Vars::new([]));
        // A panic in the library must fail this record, not block its stream.
        let run = AssertUnwindSafe(|| self.filter.id.run((context, input)).next());
        let result = catch_unwind(run).ok().flatten();
        let members = match result.map(|result| result.map_err(|exception| exception.get_err())) {
            Some(Ok(Val::Obj(members))) => members,
            Some(Err(Ok(error))) => return Err(format!("The JQ expression failed: {error}.")),
            _ => return Err("The JQ expression has no result.".to_owned()),
        };
        let key = |(name, value)| {
            let key = scalar(name).zip(scalar(value));
            key.ok_or_else(|| {
                format!("The partition key {name} is not a string, a number or a boolean.")
            })
        };
        members.iter().map(key).collect()
    }
}

#[cfg(test)]
mod tests;

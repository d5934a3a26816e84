//! Restricts JQ to expressions with bounded time, memory and stack. jaq has no such limits.
//!
//! - Each accepted term has at most one result and nothing loops, so each term runs at most once.
//! - A term that computes a new value gets only small operands, so values cannot keep growing.
//! - Only listed functions exist. None reads the environment or the clock, prints, or halts.

use jaq_core::load::lex::StrPart;
use jaq_core::load::parse::{self, BinaryOp, Pattern};
use jaq_core::ops::Math;
use jaq_core::path::Part;
use jaq_core::{Error, ValR};
use jaq_json::{Num, Val};

type Term<'a> = parse::Term<&'a str>;

/// The name of [`small`] in JQ.
pub(super) const GUARD: &str = "small";
/// The name of [`time`] in JQ.
pub(super) const TIME_GUARD: &str = "time";
/// The largest operand: about as long as an object key.
const OPERAND_BYTES_MAX: usize = 1_024;
/// A term costs 1. Parsing and regular expressions cost more.
const COST_MAX: usize = 1_024;
const PARSING_COST: usize = 100;
const DEPTH_MAX: usize = 48;

/// Functions whose input may have any size, with their numbers of arguments.
const INSPECTING: &str = "null/0 true/0 false/0 empty/0 not/0 type/0 length/0 first/0 last/0 \
    values/0 strings/0 numbers/0 fromjson/0 select/1 has/1 startswith/1 endswith/1";
/// Functions whose input must be small.
const COMPUTING: &str = "tostring/0 tonumber/0 tojson/0 ascii_downcase/0 ascii_upcase/0 floor/0 \
    ceil/0 round/0 keys/0 sort/0 reverse/0 min/0 max/0 add/0 gmtime/0 mktime/0 todate/0 \
    fromdate/0 todateiso8601/0 fromdateiso8601/0 @uri/0 @base64/0 @base64d/0 strftime/1 \
    strptime/1 ltrimstr/1 rtrimstr/1 split/1 join/1 contains/1 test/1 capture/1 sub/2 gsub/2";

/// Checks an expression and adds its guards. An error continues "The JQ expression".
pub(super) fn enforce(term: &mut Term) -> Result<(), String> {
    Cost(0).term(term, 0)
}

struct Cost(usize);

impl Cost {
    /// jaq nests the members of a sequence, so their number counts as depth.
    fn term(&mut self, term: &mut Term, depth: usize) -> Result<(), String> {
        let depth = depth + 1;
        self.charge(1)?;
        if depth > DEPTH_MAX {
            return Err("is nested too deeply".to_owned());
        }
        match term {
            Term::Id | Term::Num(_) | Term::Var(_) | Term::Arr(None) => Ok(()),
            Term::Neg(inner) | Term::TryCatch(inner, None) => self.term(inner, depth),
            Term::Arr(Some(elements)) => self.elements(elements, depth),
            Term::Str(None, parts) => {
                let depth = depth + parts.len();
                parts.iter_mut().try_for_each(|part| match part {
                    StrPart::Term(inner) => self.operand(inner, depth),
                    _ => self.term(&mut Term::Id, depth),
                })
            }
            Term::Obj(members) => {
                let depth = depth + members.len();
                for (key, value) in members {
                    self.term(key, depth)?;
                    literal(key).ok_or_else(|| unsupported("a computed key"))?;
                    let path = || Term::Path(Box::default(), Part::Index(key.clone()).into());
                    self.operand(value.get_or_insert_with(path), depth)?;
                }
                Ok(())
            }
            Term::IfThenElse(branches, otherwise) => {
                let depth = depth + branches.len();
                let terms = branches.iter_mut().flat_map(|(condition, then)| [condition, then]);
                terms.chain(otherwise.as_deref_mut()).try_for_each(|inner| self.term(inner, depth))
            }
            Term::Path(start, path) => {
                let depth = depth + path.0.len();
                self.term(start, depth)?;
                let mut parts = path.0.iter_mut();
                parts.try_for_each(|(part, _)| self.path_part(part, depth))
            }
            Term::BinOp(left, operator, right) => {
                [left, right].into_iter().try_for_each(|side| self.side(side, operator, depth))
            }
            Term::Call(name, arguments) => {
                let signature = format!("{name}/{}", arguments.len());
                let is_in = |list: &str| list.split(' ').any(|known| known == signature);
                if !is_in(INSPECTING) && !is_in(COMPUTING) {
                    return Err(unsupported(&signature));
                }
                self.charge(call_cost(name, arguments)?)?;
                for argument in arguments {
                    self.operand(argument, depth)?;
                }
                if matches!(*name, "strftime" | "gmtime" | "mktime") {
                    *term = pipe(call(TIME_GUARD), std::mem::take(term));
                }
                if is_in(COMPUTING) {
                    *term = pipe(call(GUARD), std::mem::take(term));
                }
                Ok(())
            }
            Term::Recurse => Err(unsupported("..")),
            Term::Str(Some(word), _) | Term::Fold(word, ..) => Err(unsupported(word)),
            Term::Label(..) | Term::Break(_) => Err(unsupported("label")),
            Term::TryCatch(..) => Err(unsupported("catch")),
            Term::Def(..) => Err(unsupported("def")),
        }
    }

    fn side(
        &mut self,
        side: &mut Term,
        operator: &BinaryOp<&str>,
        depth: usize,
    ) -> Result<(), String> {
        match operator {
            BinaryOp::Pipe(None | Some(Pattern::Var(_)))
            | BinaryOp::Alt
            | BinaryOp::Or
            | BinaryOp::And
            | BinaryOp::Cmp(_) => self.term(side, depth),
            BinaryOp::Math(Math::Mul) => {
                self.operand(side, depth)?;
                // The product of a string and a number would repeat the string.
                *side = pipe(std::mem::take(side), call("numbers"));
                Ok(())
            }
            BinaryOp::Math(_) => self.operand(side, depth),
            BinaryOp::Comma => Err(unsupported("a comma outside an array or an object")),
            _ => Err(unsupported("an assignment or a pattern")),
        }
    }

    fn path_part(&mut self, part: &mut Part<Term>, depth: usize) -> Result<(), String> {
        match part {
            Part::Index(index @ (Term::Str(..) | Term::Num(_))) => self.term(index, depth),
            // An array as an index would search for it.
            Part::Index(index) => self.charge(PARSING_COST).and(self.operand(index, depth)),
            Part::Range(None, None) => Err(unsupported(".[]")),
            Part::Range(from, to) => {
                // A slice of an array is a copy.
                self.charge(PARSING_COST / 2)?;
                from.iter_mut().chain(to).try_for_each(|end| self.operand(end, depth))
            }
        }
    }

    fn elements(&mut self, term: &mut Term, depth: usize) -> Result<(), String> {
        let Term::BinOp(left, BinaryOp::Comma, right) = term else {
            return self.operand(term, depth);
        };
        self.elements(left, depth + 1)?;
        self.elements(right, depth + 1)
    }

    fn operand(&mut self, term: &mut Term, depth: usize) -> Result<(), String> {
        self.term(term, depth + 1)?;
        *term = pipe(std::mem::take(term), call(GUARD));
        Ok(())
    }

    fn charge(&mut self, cost: usize) -> Result<(), String> {
        self.0 = self.0.saturating_add(cost);
        (self.0 <= COST_MAX).then_some(()).ok_or_else(|| "is too complex".to_owned())
    }
}

fn call_cost(name: &str, arguments: &[Term]) -> Result<usize, String> {
    let weight = match name {
        "fromjson" => return Ok(PARSING_COST),
        "test" | "capture" | "sub" => 1,
        "gsub" => 8,
        _ => return Ok(0),
    };
    let literals: Option<Vec<_>> = arguments.iter().map(literal).collect();
    let literals =
        literals.ok_or_else(|| unsupported(&format!("a computed argument of {name}")))?;
    // A counted repetition such as `a{2,9}` multiplies the size of the automaton.
    let mut size = weight * literals[0].len();
    for rest in literals[0].split('{').skip(1) {
        let range = rest.split_once('}').map_or(rest, |(range, _)| range);
        let count = range
            .trim_end_matches(',')
            .rsplit(',')
            .next()
            .and_then(|count| count.parse::<usize>().ok());
        let count = count.filter(|_| !range.contains('#'));
        let count = count.ok_or_else(|| unsupported("a brace in a pattern that is not a count"))?;
        size = size.saturating_mul(count.max(1));
    }
    Ok(size)
}

/// Passes a value on if it is small. It also makes 2.0 an integer, because jq 1.6 prints that as 2.
pub(super) fn small(value: Val) -> ValR<Val> {
    fn remaining(room: usize, value: &Val) -> Option<usize> {
        match value {
            Val::TStr(bytes) | Val::BStr(bytes) => room.checked_sub(bytes.len().max(1)),
            Val::Num(Num::BigInt(number)) => room.checked_sub(number.bits() as usize + 1),
            Val::Num(Num::Dec(digits)) => room.checked_sub(digits.len()),
            Val::Arr(elements) => elements.iter().try_fold(room.checked_sub(8)?, remaining),
            Val::Obj(members) => {
                members.keys().chain(members.values()).try_fold(room.checked_sub(8)?, remaining)
            }
            _ => room.checked_sub(8),
        }
    }
    match value {
        Val::Num(Num::Float(number)) if number.fract() == 0.0 && number.abs() < 1e17 => {
            Ok(Val::from(number as isize))
        }
        _ if remaining(OPERAND_BYTES_MAX, &value).is_some() => Ok(value),
        _ => Err(Error::str(format!("a value is larger than {OPERAND_BYTES_MAX} bytes"))),
    }
}

/// Rejects the epoch seconds and the month on which jaq overflows, and could return a wrong date.
pub(super) fn time(value: Val) -> ValR<Val> {
    let overflows = match &value {
        Val::Num(Num::Int(seconds)) => seconds.checked_mul(1_000_000).is_none(),
        Val::Arr(parts) => parts.get(1) > Some(&Val::from(11_isize)),
        _ => false,
    };
    match overflows {
        true => Err(Error::str("the time is out of range")),
        false => Ok(value),
    }
}

/// The value of a string without interpolation.
pub(super) fn literal(term: &Term) -> Option<String> {
    let Term::Str(None, parts) = term else {
        return None;
    };
    let parts = parts.iter().map(|part| match part {
        StrPart::Str(text) => Some(text.to_string()),
        StrPart::Char(escaped) => Some(escaped.to_string()),
        StrPart::Term(_) => None,
    });
    parts.collect()
}

fn call(name: &str) -> Term<'_> {
    Term::Call(name, Vec::new())
}

fn pipe<'a>(left: Term<'a>, right: Term<'a>) -> Term<'a> {
    Term::BinOp(Box::new(left), BinaryOp::Pipe(None), Box::new(right))
}

fn unsupported(what: &str) -> String {
    format!("uses {what}, which is not supported")
}

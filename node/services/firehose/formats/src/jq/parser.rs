//! The grammar of jq 1.6, without the parts that can loop or give several results.
//!
//! What jq 1.6 rejects is rejected here too, such as `{a: .b // 1}` or an `if` without `else`.

use super::evaluator::JqTerm;
use super::functions::{self, JqFunction};
use super::pattern::JqRegex;
use super::value::{JqBudget, JqValue};
use super::{json, time};

/// AWS's limit for a processor's parameter.
const EXPRESSION_BYTES_MAX: usize = 5_120;
/// These two bound the stack of the parser and of the evaluator.
const DEPTH_MAX: usize = 48;
const TERMS_MAX: usize = 512;
const KEYWORDS: &str = "as def module import include if then else elif reduce foreach end and or \
    try catch label break __loc__";
/// Each operator has its precedence. It comes before any operator that is its prefix.
const OPERATORS: [(&str, u8); 15] = [
    ("|", PIPE),
    ("//", ALTERNATIVE),
    ("or", 3),
    ("and", 4),
    ("==", COMPARISON),
    ("!=", COMPARISON),
    ("<=", COMPARISON),
    (">=", COMPARISON),
    ("<", COMPARISON),
    (">", COMPARISON),
    ("+", 6),
    ("-", 6),
    ("*", PRODUCT),
    ("/", PRODUCT),
    ("%", PRODUCT),
];
const PIPE: u8 = 1;
const ALTERNATIVE: u8 = 2;
const COMPARISON: u8 = 5;
const PRODUCT: u8 = 7;
const TRY: u8 = 9;
const NULL: JqTerm = JqTerm::Literal(JqValue::Null);

/// An error continues "The JQ expression".
type Parsed<T = JqTerm> = Result<T, String>;

pub(super) fn parse(expression: &str) -> Parsed {
    if expression.len() > EXPRESSION_BYTES_MAX {
        return Err(format!("is longer than {EXPRESSION_BYTES_MAX} bytes"));
    }
    if expression.contains('\0') {
        return Err(unsupported("NUL"));
    }
    let mut parser = Parser { rest: expression, variables: Vec::new(), depth: 0, terms: 0 };
    let term = parser.expression(PIPE)?;
    if parser.peek().is_empty() { Ok(term) } else { Err(parser.unexpected()) }
}

struct Parser<'a> {
    rest: &'a str,
    variables: Vec<&'a str>,
    depth: usize,
    terms: usize,
}

impl<'a> Parser<'a> {
    /// Reads operands, and the operators that have at least this precedence.
    fn expression(&mut self, precedence_min: u8) -> Parsed {
        let mut left = self.nested(Self::operand)?;
        while precedence_min < TRY && self.take_question_mark()? {
            left = JqTerm::Try(left.into());
        }
        let mut previous = 0;
        while let Some((symbol, precedence)) =
            OPERATORS.into_iter().find(|(symbol, _)| self.is_next(symbol))
            && precedence >= precedence_min
        {
            if (previous, precedence) == (COMPARISON, COMPARISON) {
                return Err(self.unexpected());
            }
            self.expect(symbol)?;
            // `|` and `//` group to the right.
            let right_min = precedence + u8::from(precedence > ALTERNATIVE);
            let right = self.nested(|parser| parser.expression(right_min))?;
            (left, previous) = (binary(symbol, left, right)?, precedence);
        }
        Ok(left)
    }

    fn operand(&mut self) -> Parsed {
        if self.take("-") {
            return apply("negation", self.expression(PRODUCT)?, NULL);
        } else if self.take("try") {
            return Ok(JqTerm::Try(self.expression(TRY)?.into()));
        } else if self.take("if") {
            return self.conditional();
        }
        let term = self.path()?;
        if !self.take("as") {
            return Ok(term);
        }
        self.expect("$")?;
        let name = self.name()?;
        self.expect("|")?;
        self.variables.push(name);
        let body = self.expression(PIPE)?;
        self.variables.pop();
        self.forbid_comma()?;
        Ok(JqTerm::Bind(term.into(), body.into()))
    }

    fn conditional(&mut self) -> Parsed {
        let condition = self.expression(PIPE)?;
        self.expect("then")?;
        let then = self.expression(PIPE)?;
        let otherwise = if self.take("elif") {
            self.nested(Self::conditional)?
        } else {
            self.expect("else")?;
            self.enclosed("end")?
        };
        Ok(JqTerm::If([condition, then, otherwise].into()))
    }

    fn path(&mut self) -> Parsed {
        let mut term = if self.is_field_next() { JqTerm::Identity } else { self.primary()? };
        loop {
            let key = if self.is_field_next() {
                self.field()?
            } else if self.take("[") {
                self.subscript()?
            } else {
                return Ok(term);
            };
            self.count()?;
            term = apply(if self.take_question_mark()? { ".[]?" } else { ".[]" }, term, key)?;
        }
    }

    fn is_field_next(&mut self) -> bool {
        let after_dot = self.peek().strip_prefix('.');
        after_dot.is_some_and(|rest| !word(rest).is_empty() || skip_space(rest).starts_with('"'))
    }

    fn field(&mut self) -> Parsed {
        let name = word(&self.rest[1..]);
        // jq 1.6 takes `.e1` for a malformed number.
        if number(self.rest).len() > name.len().max(1) {
            return Err(self.unexpected());
        }
        self.rest = &self.rest[1 + name.len()..];
        if name.is_empty() { self.string() } else { Ok(JqTerm::Literal(JqValue::string(name))) }
    }

    fn subscript(&mut self) -> Parsed {
        if self.is_next("]") {
            return Err(unsupported(".[]"));
        }
        let is_open = self.is_next(":");
        let start = if is_open { NULL } else { self.expression(PIPE)? };
        if self.take("]") {
            return Ok(start);
        }
        self.expect(":")?;
        let end = if !is_open && self.take("]") { NULL } else { self.enclosed("]")? };
        Ok(JqTerm::Object(vec![("start".into(), start), ("end".into(), end)]))
    }

    fn primary(&mut self) -> Parsed {
        let digits = number(self.peek());
        if !digits.is_empty() && digits != "." {
            let value = digits.parse().map_err(|_| self.unexpected())?;
            self.rest = &self.rest[digits.len()..];
            Ok(JqTerm::Literal(JqValue::Number(value)))
        } else if self.take(".") {
            Ok(JqTerm::Identity)
        } else if self.is_next("\"") {
            self.string()
        } else if self.take("(") {
            self.enclosed(")")
        } else if self.take("[") {
            self.array()
        } else if self.take("{") {
            self.object()
        } else if self.take("$") {
            let name = self.name()?;
            let position = self.variables.iter().rposition(|own| *own == name);
            position.map(JqTerm::Variable).ok_or(format!("has the undefined variable ${name}"))
        } else {
            self.call()
        }
    }

    fn call(&mut self) -> Parsed {
        let prefix = if self.take("@") { "@" } else { "" };
        let name = format!("{prefix}{}", self.name()?);
        let mut arguments = Vec::new();
        if self.take("(") {
            while arguments.is_empty() || self.take(";") {
                arguments.push(self.expression(PIPE)?);
            }
            self.expect(")")?;
        }
        call(&name, arguments)
    }

    fn array(&mut self) -> Parsed {
        let mut elements = Vec::new();
        while !(elements.is_empty() && self.is_next("]")) {
            let mut element = self.expression(ALTERNATIVE)?;
            // In `[a | b, c]` the pipe would take in the comma.
            if elements.is_empty() && self.take("|") {
                element = binary("|", element, self.expression(PIPE)?)?;
                self.forbid_comma()?;
            }
            elements.push(element);
            if !self.take(",") {
                break;
            }
        }
        self.expect("]").map(|()| JqTerm::Array(elements))
    }

    fn object(&mut self) -> Parsed {
        let mut members = Vec::new();
        while !self.take("}") {
            self.count()?;
            let name = word(self.peek());
            self.rest = &self.rest[name.len()..];
            let key = match name {
                "" if self.is_next("\"") => self.string()?,
                "" if !self.is_next("(") => return Err(self.unexpected()),
                "" => JqTerm::Empty,
                _ => JqTerm::Literal(JqValue::string(name)),
            };
            let JqTerm::Literal(JqValue::String(text)) = &key else {
                return Err(unsupported("a computed key"));
            };
            let text = text.clone();
            let value = if self.take(":") {
                self.nested(Self::member)?
            } else if is_keyword(name) {
                return Err(self.unexpected());
            } else {
                apply(".[]", JqTerm::Identity, key)?
            };
            members.push((text, value));
            if !self.is_next("}") && !self.take(",") {
                return Err(self.unexpected() + ". A member with an operator needs parentheses");
            }
        }
        Ok(JqTerm::Object(members))
    }

    fn member(&mut self) -> Parsed {
        let first = self.signed_path()?;
        if self.take("|") { binary("|", first, self.nested(Self::member)?) } else { Ok(first) }
    }

    fn signed_path(&mut self) -> Parsed {
        if self.take("-") {
            return apply("negation", self.nested(Self::signed_path)?, NULL);
        }
        self.path()
    }

    /// As in jq, interpolation is a chain of additions.
    fn string(&mut self) -> Parsed {
        self.expect("\"")?;
        let mut term = JqTerm::Literal(JqValue::string(self.text()?));
        while let Some(rest) = self.rest.strip_prefix("\\(") {
            self.rest = rest;
            self.count()?;
            let inner = apply("tostring/0", self.enclosed(")")?, NULL)?;
            term = apply(
                "+",
                apply("+", term, inner)?,
                JqTerm::Literal(JqValue::string(self.text()?)),
            )?;
        }
        self.expect("\"").map(|()| term)
    }

    /// Reads up to the end of a string, or to an interpolation.
    fn text(&mut self) -> Parsed<String> {
        let mut text = String::new();
        loop {
            let plain;
            (plain, self.rest) = self.rest.split_at(self.rest.find(['"', '\\']).unwrap_or(0));
            text.push_str(plain);
            let Some(escape) = self.rest.strip_prefix('\\').filter(|rest| !rest.starts_with('('))
            else {
                return Ok(text);
            };
            let mut bytes = escape.as_bytes();
            text.push(json::unescape(&mut bytes).ok_or_else(|| self.unexpected())?);
            self.rest = &escape[escape.len() - bytes.len()..];
        }
    }

    fn enclosed(&mut self, end: &str) -> Parsed {
        let term = self.expression(PIPE)?;
        self.forbid_comma()?;
        self.expect(end).map(|()| term)
    }

    fn forbid_comma(&mut self) -> Parsed<()> {
        if self.is_next(",") {
            return Err(unsupported("a comma that gives several results"));
        }
        Ok(())
    }

    fn nested(&mut self, parse: impl FnOnce(&mut Self) -> Parsed) -> Parsed {
        self.count()?;
        if self.depth == DEPTH_MAX {
            return Err("is nested too deeply".to_owned());
        }
        self.depth += 1;
        let term = parse(self);
        self.depth -= 1;
        term
    }

    fn count(&mut self) -> Parsed<()> {
        self.terms += 1;
        if self.terms > TERMS_MAX { Err("is too complex".to_owned()) } else { Ok(()) }
    }

    fn name(&mut self) -> Parsed<&'a str> {
        let name = word(self.rest);
        if name.is_empty() || is_keyword(name) {
            return Err(self.unexpected());
        }
        self.rest = &self.rest[name.len()..];
        Ok(name)
    }

    fn take_question_mark(&mut self) -> Parsed<bool> {
        // `?//` is another operator.
        if self.is_next("?//") {
            return Err(self.unexpected());
        }
        if self.is_next("?") { self.count().map(|()| self.take("?")) } else { Ok(false) }
    }

    fn expect(&mut self, token: &str) -> Parsed<()> {
        if self.take(token) { Ok(()) } else { Err(self.unexpected()) }
    }

    fn take(&mut self, token: &str) -> bool {
        let is_next = self.is_next(token);
        if is_next {
            self.rest = &self.rest[token.len()..];
        }
        is_next
    }

    fn is_next(&mut self, token: &str) -> bool {
        let rest = self.peek();
        if word(token).is_empty() { rest.starts_with(token) } else { word(rest) == token }
    }

    fn peek(&mut self) -> &'a str {
        self.rest = skip_space(self.rest);
        self.rest
    }

    fn unexpected(&self) -> String {
        if self.rest.is_empty() {
            return "has a syntax error at its end".to_owned();
        }
        format!("has wrong or unsupported syntax at `{:.20}`", self.rest)
    }
}

fn binary(symbol: &str, left: JqTerm, right: JqTerm) -> Parsed {
    let constant = |value| JqTerm::Literal(JqValue::Bool(value));
    let truth = |term| JqTerm::If([term, constant(true), constant(false)].into());
    Ok(match (symbol, left, right) {
        ("|", JqTerm::Identity, other) | ("|", other, JqTerm::Identity) => other,
        ("|", left, right) => JqTerm::Pipe(left.into(), right.into()),
        ("//", left, right) => JqTerm::Alternative(left.into(), right.into()),
        ("or", left, right) => JqTerm::If([left, constant(true), truth(right)].into()),
        ("and", left, right) => JqTerm::If([left, truth(right), constant(false)].into()),
        ("+", JqTerm::Literal(JqValue::Null), constant @ JqTerm::Literal(_))
        | ("+", constant @ JqTerm::Literal(_), JqTerm::Literal(JqValue::Null)) => constant,
        // jq computes with constants while it parses, by other rules for infinity and NaN.
        (
            "+" | "-" | "*" | "/",
            JqTerm::Literal(a @ JqValue::Number(_)),
            JqTerm::Literal(b @ JqValue::Number(_)),
        ) => {
            let function = functions::by_name(symbol).ok_or_else(|| unsupported(symbol))?.1;
            match function.call(&a, &b, &mut JqBudget::unlimited()) {
                Ok(JqValue::Number(own)) if own.is_finite() => {
                    JqTerm::Literal(JqValue::Number(own))
                }
                _ => return Err("has a constant that divides by zero or overflows".to_owned()),
            }
        }
        (_, left, right) => apply(symbol, left, right)?,
    })
}

fn call(name: &str, mut arguments: Vec<JqTerm>) -> Parsed {
    let signature = format!("{name}/{}", arguments.len());
    let literal = |position: usize| match &arguments[position] {
        JqTerm::Literal(JqValue::String(text)) => Ok(text.clone()),
        _ => Err(unsupported(&format!("a computed argument of {name}"))),
    };
    let pattern = || {
        let text = literal(0)?;
        JqRegex::new(&text).ok_or_else(|| unsupported(&format!("the pattern `{text:.100}`")))
    };
    let on_input = |name, function, argument| {
        JqTerm::Apply(name, function, [JqTerm::Identity, argument].into())
    };
    Ok(match signature.as_str() {
        "null/0" => NULL,
        "true/0" | "false/0" => JqTerm::Literal(JqValue::Bool(name == "true")),
        "empty/0" => JqTerm::Empty,
        "select/1" => JqTerm::If([arguments.remove(0), JqTerm::Identity, JqTerm::Empty].into()),
        "todateiso8601/0" => apply("todate/0", JqTerm::Identity, NULL)?,
        "fromdateiso8601/0" => apply("fromdate/0", JqTerm::Identity, NULL)?,
        "test/1" => on_input("test/1", JqFunction::Test(pattern()?), NULL),
        "capture/1" => on_input("capture/1", JqFunction::Capture(pattern()?), NULL),
        "sub/2" | "gsub/2" => {
            let function = JqFunction::Sub { pattern: pattern()?, is_global: name == "gsub" };
            on_input("a substitution", function, JqTerm::Literal(JqValue::String(literal(1)?)))
        }
        "strftime/1" | "strptime/1" => match time::unsupported(&literal(0)?, name == "strptime") {
            Some(part) => return Err(unsupported(&format!("{part} in {name}"))),
            None => apply(&signature, JqTerm::Identity, arguments.remove(0))?,
        },
        _ => apply(&signature, JqTerm::Identity, arguments.pop().unwrap_or(NULL))?,
    })
}

fn apply(signature: &str, first: JqTerm, second: JqTerm) -> Parsed {
    let (name, function) = functions::by_name(signature).ok_or_else(|| unsupported(signature))?;
    Ok(JqTerm::Apply(name, function, [first, second].into()))
}

fn skip_space(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches([' ', '\t', '\n']);
        match text.strip_prefix('#') {
            Some(comment) => text = comment.trim_start_matches(|own| own != '\r' && own != '\n'),
            None => return text,
        }
    }
}

/// The identifier at the start, which may be empty.
fn word(text: &str) -> &str {
    let rest = text.trim_start_matches(|own: char| own.is_ascii_alphanumeric() || own == '_');
    if text.starts_with(|own: char| own.is_ascii_digit()) {
        ""
    } else {
        &text[..text.len() - rest.len()]
    }
}

/// The start that jq takes for a number: digits and dots, and perhaps an exponent.
fn number(text: &str) -> &str {
    let is_digit = |own: char| own.is_ascii_digit();
    let mut rest = text.trim_start_matches(|own| is_digit(own) || own == '.');
    if rest.len() < text.len()
        && let Some(exponent) = rest.strip_prefix(['e', 'E'])
        && let digits = exponent.strip_prefix(['+', '-']).unwrap_or(exponent)
        && digits.starts_with(is_digit)
    {
        rest = digits.trim_start_matches(is_digit);
    }
    &text[..text.len() - rest.len()]
}

fn is_keyword(name: &str) -> bool {
    KEYWORDS.split(' ').any(|keyword| keyword == name)
}

fn unsupported(feature: &str) -> String {
    format!("uses {feature}, which is not supported")
}

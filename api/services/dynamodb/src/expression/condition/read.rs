//! The parser for conditions.

use api_wire::error::ApiError;

use super::{Comparison, Condition, Operand};
use crate::expression::parser::Parser;
use crate::expression::placeholders::Placeholders;
use crate::value::AttributeValue;

impl Condition {
    /// Reads a condition. `member` is the member of the request that has it.
    pub(crate) fn read(
        member: &'static str,
        text: &str,
        placeholders: &mut Placeholders,
    ) -> Result<Condition, ApiError> {
        Parser::read(member, text, placeholders, any)
    }
}

impl Comparison {
    fn of(symbol: &str) -> Option<Comparison> {
        Some(match symbol {
            "=" => Comparison::Equal,
            "<>" => Comparison::NotEqual,
            "<" => Comparison::Less,
            "<=" => Comparison::AtMost,
            ">" => Comparison::Greater,
            ">=" => Comparison::AtLeast,
            _ => return None,
        })
    }
}

fn any(parser: &mut Parser<'_>) -> Result<Condition, ApiError> {
    several(parser, "OR", all, Condition::Any)
}

fn all(parser: &mut Parser<'_>) -> Result<Condition, ApiError> {
    several(parser, "AND", one, Condition::All)
}

fn several<'a>(
    parser: &mut Parser<'a>,
    keyword: &str,
    read: fn(&mut Parser<'a>) -> Result<Condition, ApiError>,
    join: fn(Vec<Condition>) -> Condition,
) -> Result<Condition, ApiError> {
    let first = read(parser)?;
    if !parser.peek().is_keyword(keyword) {
        return Ok(first);
    }
    let mut conditions = vec![first];
    while parser.takes_keyword(keyword) {
        conditions.push(read(parser)?);
    }
    Ok(join(conditions))
}

fn one(parser: &mut Parser<'_>) -> Result<Condition, ApiError> {
    if parser.takes_keyword("NOT") {
        return Ok(Condition::Not(Box::new(parser.nested(one)?)));
    }
    if parser.takes_symbol("(") {
        let condition = parser.nested(any)?;
        parser.symbol(")")?;
        return Ok(condition);
    }
    match parser.function() {
        Some("size") => {
            let size = size(parser)?;
            comparison(parser, size)
        }
        Some(name) => function(parser, name),
        None => {
            let left = operand(parser)?;
            comparison(parser, left)
        }
    }
}

fn function(parser: &mut Parser<'_>, name: &str) -> Result<Condition, ApiError> {
    match name {
        "attribute_exists" => {
            let [path] = parser.arguments(name, Parser::path)?;
            Ok(Condition::Exists(path))
        }
        "attribute_not_exists" => {
            let [path] = parser.arguments(name, Parser::path)?;
            Ok(Condition::Not(Box::new(Condition::Exists(path))))
        }
        "attribute_type" => match parser.arguments(name, operand)? {
            [Operand::Path(path), Operand::Value(AttributeValue::S(name))] => {
                Ok(Condition::HasType(path, name))
            }
            [_, other] => Err(wrong_type(parser, name, &other)),
        },
        "begins_with" => {
            let [value, start] = parser.arguments(name, operand)?;
            match &start {
                Operand::Value(AttributeValue::S(_) | AttributeValue::B(_)) | Operand::Path(_) => {
                    Ok(Condition::BeginsWith(value, start))
                }
                _ => Err(wrong_type(parser, name, &start)),
            }
        }
        "contains" => {
            let [value, member] = parser.arguments(name, operand)?;
            Ok(Condition::Contains(value, member))
        }
        _ => Err(parser.wrong(format!("Invalid function name; function: {name}"))),
    }
}

fn wrong_type(parser: &Parser<'_>, function: &str, operand: &Operand) -> ApiError {
    let found = match operand {
        Operand::Value(value) => value.type_name(),
        Operand::Path(_) => "path",
        Operand::Size(_) => "N",
    };
    parser.wrong(format!(
        "Incorrect operand type for operator or function; operator or function: {function}, operand type: {found}"
    ))
}

fn comparison(parser: &mut Parser<'_>, left: Operand) -> Result<Condition, ApiError> {
    if parser.takes_keyword("BETWEEN") {
        let least = operand(parser)?;
        if !parser.takes_keyword("AND") {
            return Err(parser.syntax_error());
        }
        return Ok(Condition::Between(left, least, operand(parser)?));
    }
    if parser.takes_keyword("IN") {
        parser.symbol("(")?;
        let list = parser.list(operand)?;
        parser.symbol(")")?;
        return Ok(Condition::In(left, list));
    }
    match Comparison::of(parser.peek().text) {
        Some(comparison) => {
            parser.next();
            Ok(Condition::Compare(left, comparison, operand(parser)?))
        }
        None => Err(parser.syntax_error()),
    }
}

fn operand(parser: &mut Parser<'_>) -> Result<Operand, ApiError> {
    if let Some(value) = parser.value()? {
        return Ok(Operand::Value(value));
    }
    match parser.function() {
        Some("size") => size(parser),
        Some(name) => Err(parser.wrong(format!(
            "The function is not allowed to be used this way in an expression; function: {name}"
        ))),
        None => Ok(Operand::Path(parser.path()?)),
    }
}

fn size(parser: &mut Parser<'_>) -> Result<Operand, ApiError> {
    let [path] = parser.arguments("size", Parser::path)?;
    Ok(Operand::Size(path))
}

//! The parser for conditions.

use api_wire::error::ApiError;

use super::{ComparisonKind, ConditionOperand, ItemCondition};
use crate::expression::parser::ExpressionParser;
use crate::expression::placeholders::ExpressionPlaceholders;
use crate::value::AttributeValue;

impl ItemCondition {
    /// Reads a condition. `member` is the member of the request that has it.
    pub(crate) fn read(
        member: &'static str,
        text: &str,
        placeholders: &mut ExpressionPlaceholders,
    ) -> Result<ItemCondition, ApiError> {
        ExpressionParser::read(member, text, placeholders, any)
    }
}

impl ComparisonKind {
    fn of(symbol: &str) -> Option<ComparisonKind> {
        Some(match symbol {
            "=" => ComparisonKind::Equal,
            "<>" => ComparisonKind::NotEqual,
            "<" => ComparisonKind::Less,
            "<=" => ComparisonKind::AtMost,
            ">" => ComparisonKind::Greater,
            ">=" => ComparisonKind::AtLeast,
            _ => return None,
        })
    }
}

fn any(parser: &mut ExpressionParser<'_>) -> Result<ItemCondition, ApiError> {
    several(parser, "OR", all, ItemCondition::Any)
}

fn all(parser: &mut ExpressionParser<'_>) -> Result<ItemCondition, ApiError> {
    several(parser, "AND", one, ItemCondition::All)
}

fn several<'a>(
    parser: &mut ExpressionParser<'a>,
    keyword: &str,
    read: fn(&mut ExpressionParser<'a>) -> Result<ItemCondition, ApiError>,
    join: fn(Vec<ItemCondition>) -> ItemCondition,
) -> Result<ItemCondition, ApiError> {
    let first = read(parser)?;
    if !parser.peek().is_keyword(keyword) {
        return Ok(first);
    }
    let mut conditions = vec![first];
    while parser.eat_keyword(keyword) {
        conditions.push(read(parser)?);
    }
    Ok(join(conditions))
}

fn one(parser: &mut ExpressionParser<'_>) -> Result<ItemCondition, ApiError> {
    if parser.eat_keyword("NOT") {
        return Ok(ItemCondition::Not(Box::new(parser.nested(one)?)));
    }
    if parser.eat_symbol("(") {
        let condition = parser.nested(any)?;
        parser.expect_symbol(")")?;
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

fn function(parser: &mut ExpressionParser<'_>, name: &str) -> Result<ItemCondition, ApiError> {
    match name {
        "attribute_exists" => {
            let [path] = parser.arguments(name, ExpressionParser::path)?;
            Ok(ItemCondition::Exists(path))
        }
        "attribute_not_exists" => {
            let [path] = parser.arguments(name, ExpressionParser::path)?;
            Ok(ItemCondition::Not(Box::new(ItemCondition::Exists(path))))
        }
        "attribute_type" => match parser.arguments(name, operand)? {
            [ConditionOperand::Path(path), ConditionOperand::Value(AttributeValue::S(name))] => {
                Ok(ItemCondition::HasType(path, name))
            }
            [_, other] => Err(wrong_type(parser, name, &other)),
        },
        "begins_with" => {
            let [value, start] = parser.arguments(name, operand)?;
            match &start {
                ConditionOperand::Value(AttributeValue::S(_) | AttributeValue::B(_))
                | ConditionOperand::Path(_) => Ok(ItemCondition::BeginsWith(value, start)),
                _ => Err(wrong_type(parser, name, &start)),
            }
        }
        "contains" => {
            let [value, member] = parser.arguments(name, operand)?;
            Ok(ItemCondition::Contains(value, member))
        }
        _ => Err(parser.error(format!("Invalid function name; function: {name}"))),
    }
}

fn wrong_type(
    parser: &ExpressionParser<'_>,
    function: &str,
    operand: &ConditionOperand,
) -> ApiError {
    let found = match operand {
        ConditionOperand::Value(value) => value.type_name(),
        ConditionOperand::Path(_) => "path",
        ConditionOperand::Size(_) => "N",
    };
    parser.error(format!(
        "Incorrect operand type for operator or function; operator or function: {function}, operand type: {found}"
    ))
}

fn comparison(
    parser: &mut ExpressionParser<'_>,
    left: ConditionOperand,
) -> Result<ItemCondition, ApiError> {
    if parser.eat_keyword("BETWEEN") {
        let least = operand(parser)?;
        if !parser.eat_keyword("AND") {
            return Err(parser.syntax_error());
        }
        return Ok(ItemCondition::Between(left, least, operand(parser)?));
    }
    if parser.eat_keyword("IN") {
        parser.expect_symbol("(")?;
        let list = parser.list(operand)?;
        parser.expect_symbol(")")?;
        return Ok(ItemCondition::In(left, list));
    }
    match ComparisonKind::of(parser.peek().text) {
        Some(comparison) => {
            parser.next();
            Ok(ItemCondition::Compare(left, comparison, operand(parser)?))
        }
        None => Err(parser.syntax_error()),
    }
}

fn operand(parser: &mut ExpressionParser<'_>) -> Result<ConditionOperand, ApiError> {
    if let Some(value) = parser.value()? {
        return Ok(ConditionOperand::Value(value));
    }
    match parser.function() {
        Some("size") => size(parser),
        Some(name) => Err(parser.error(format!(
            "The function is not allowed to be used this way in an expression; function: {name}"
        ))),
        None => Ok(ConditionOperand::Path(parser.path()?)),
    }
}

fn size(parser: &mut ExpressionParser<'_>) -> Result<ConditionOperand, ApiError> {
    let [path] = parser.arguments("size", ExpressionParser::path)?;
    Ok(ConditionOperand::Size(path))
}

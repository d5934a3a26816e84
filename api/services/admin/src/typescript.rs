//! Generates the console's types from the declarations of this crate.

use std::collections::BTreeMap;

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../node/console/src/api/types.ts");
const HEAD: &str = "\
// The admin calls. Generated from api/services/admin: run its test with MILLRACE_REWRITE=1.
// Times are milliseconds since 1970, and rates are per second. A member with `?` is left out when
// it is unknown or does not apply.
";

/// The text of each named type.
pub(crate) type TypeDeclarations = BTreeMap<&'static str, String>;

/// A wire type.
pub(crate) trait TypeScript {
    /// Returns the type's expression, and declares the named types that it uses.
    fn expression(declarations: &mut TypeDeclarations) -> String;
}

macro_rules! primitives {
    ($($rust:ty => $name:literal),*) => {$(
        impl TypeScript for $rust {
            fn expression(_: &mut TypeDeclarations) -> String {
                $name.to_owned()
            }
        }
    )*};
}

primitives!(String => "string", bool => "boolean", u64 => "number", f64 => "number");

impl<T: TypeScript> TypeScript for Vec<T> {
    fn expression(declarations: &mut TypeDeclarations) -> String {
        format!("{}[]", T::expression(declarations))
    }
}

impl<T: TypeScript> TypeScript for BTreeMap<String, T> {
    fn expression(declarations: &mut TypeDeclarations) -> String {
        format!("Record<string, {}>", T::expression(declarations))
    }
}

/// The doc comment among these stringified attributes.
fn comment(attributes: &[&str], indent: &str) -> String {
    let lines = attributes.iter().filter_map(|attribute| attribute.strip_prefix("doc"));
    let lines = lines.filter_map(|line| Some(line.split_once('"')?.1.rsplit_once('"')?.0));
    let text = Vec::from_iter(lines).join(&format!("\n{indent} *"));
    if text.is_empty() { text } else { format!("{indent}/**{text} */\n") }
}

/// A line of an interface. `mark` is `?` for an optional member.
pub(crate) fn member(attributes: &[&str], name: &str, mark: &str, expression: &str) -> String {
    let name = String::from_iter(name.split('_').map(|it| it[..1].to_uppercase() + &it[1..]));
    format!("{}  {name}{mark}: {expression};\n", comment(attributes, "  "))
}

pub(crate) fn interface(attributes: &[&str], name: &str, members: &[String]) -> String {
    let comment = comment(attributes, "");
    if members.is_empty() {
        return format!("{comment}export type {name} = Record<string, never>;\n");
    }
    format!("{comment}export interface {name} {{\n{}}}\n", members.concat())
}

pub(crate) fn union(attributes: &[&str], name: &str, values: &[impl serde::Serialize]) -> String {
    let values = values.iter().map(|it| format!("\n  | {}", serde_json::to_string(it).unwrap()));
    format!("{}export type {name} ={};\n", comment(attributes, ""), String::from_iter(values))
}

#[test]
fn the_console_has_the_types_of_this_crate() {
    let mut declarations = TypeDeclarations::new();
    let doc = [r#"doc = " The input and the output of each operation.""#];
    let operations = interface(&doc, "Operations", &crate::signatures(&mut declarations));
    crate::DevState::expression(&mut declarations);
    let parts = [HEAD.to_owned(), operations].into_iter().chain(declarations.into_values());
    let text = Vec::from_iter(parts).join("\n");
    if std::env::var_os("MILLRACE_REWRITE").is_some() {
        std::fs::write(PATH, &text).unwrap();
    }
    let is_current = std::fs::read_to_string(PATH).unwrap() == text;
    assert!(is_current, "{PATH} is out of date: run this test with MILLRACE_REWRITE=1");
}

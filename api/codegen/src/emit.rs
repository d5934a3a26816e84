//! Writes `generated.rs`, one section after the other. The layout is its own: rustfmt skips it.

use std::collections::BTreeSet;
use std::fmt::Write;

use anyhow::{Context, Result, ensure};

use crate::model::{ShapeKind, ShapeMember};
use crate::service::{ResourceScope, ServiceDefinition, Side};
use crate::types::list;
use crate::{names, operations, routes};

/// Names that the generated code uses itself.
const RESERVED: &str = "Box Deserialize EmptyOutput Operation Option Result Serialize String Vec";

const HEADER: &str = "\
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = \"generated\")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;
";

pub(crate) fn file(service: &ServiceDefinition) -> Result<String> {
    let uid = &service.model.metadata.uid;
    let mut file = File {
        service,
        out: format!("//! The wire types of `{uid}`, generated from its model.\n{HEADER}"),
        names: RESERVED.split(' ').map(String::from).collect(),
    };
    file.out += &operations::table(service)?;
    if service.model.is_rest() {
        file.out += &routes::table(service)?;
    }
    file.handlers()?;
    if !service.config.handwritten_errors {
        file.errors()?;
    }
    for name in service.in_requests.union(&service.in_responses) {
        file.shape(name).with_context(|| format!("shape {name}"))?;
    }
    file.requests()?;
    file.unchecked()?;
    if !service.config.handwritten_validation {
        file.rules()?;
    }
    Ok(file.out)
}

struct File<'a> {
    service: &'a ServiceDefinition,
    out: String,
    /// The paths of the items so far.
    names: BTreeSet<String>,
}

impl File<'_> {
    /// Two names of a model may become one name in Rust.
    fn claim(&mut self, path: &str) -> Result<()> {
        ensure!(self.names.insert(path.to_owned()), "{path} exists twice: `rename` one shape");
        Ok(())
    }

    fn handlers(&mut self) -> Result<()> {
        self.out += "
/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
";
        for name in self.service.model.operations.keys() {
            writeln!(self.out, "            {name} => {},", names::snake(name))?;
        }
        Ok(writeln!(self.out, "        }}\n    }};\n}}")?)
    }

    fn errors(&mut self) -> Result<()> {
        let service = self.service;
        let operations = service.model.operations.values();
        let errors = operations.flat_map(|operation| &operation.errors);
        let mut errors: BTreeSet<&str> = errors.map(|error| error.shape.as_str()).collect();
        // Any operation can fail validation, whether its model says so or not.
        let validation =
            if service.speaks_query() { "ValidationError" } else { "ValidationException" };
        errors.insert(validation);
        writeln!(self.out, "\n/// The errors of the served operations.\npub mod specs {{")?;
        writeln!(self.out, "    use api_wire::error::ErrorSpec;\n")?;
        for &name in &errors {
            let constant = match name.strip_suffix("Exception") {
                _ if name == validation => "VALIDATION".to_owned(),
                // CloudWatch has both `ResourceNotFound` and `ResourceNotFoundException`.
                Some(short) if short != "Validation" && !errors.contains(short) => {
                    names::constant(short)
                }
                _ => names::constant(name),
            };
            self.claim(&format!("specs::{constant}"))?;
            write!(self.out, "    pub static {constant}: ErrorSpec = ErrorSpec::sender({name:?})")?;
            let shape = service.model.shapes.get(name);
            let error = shape.and_then(|shape| shape.error.as_ref());
            if let Some(code) = error.and_then(|error| error.code.as_ref()) {
                write!(self.out, ".query_code({code:?})")?;
            }
            if let Some(shape) = shape.filter(|_| service.model.is_rest()) {
                let mut members = vec!["Type", "Message", "message"];
                members.retain(|name| shape.members.iter().any(|(own, _)| own == name));
                write!(self.out, ".rest_members(&{members:?})")?;
            }
            let default = if shape.is_some_and(|shape| shape.fault) { 500 } else { 400 };
            match error.map_or(default, |error| error.http_status_code) {
                400 => writeln!(self.out, ";")?,
                status @ 500.. => writeln!(self.out, ".receiver({status});")?,
                status => writeln!(self.out, ".status({status});")?,
            }
        }
        Ok(writeln!(self.out, "}}")?)
    }

    fn shape(&mut self, name: &str) -> Result<()> {
        let (shape, type_name) = (self.service.shape(name), self.service.type_name(name));
        if !self.service.is_validated(name) && !self.service.in_responses.contains(name) {
            // Only hand-written checks see this shape, so it needs no checked form.
            if shape.kind == ShapeKind::Structure {
                self.claim(&type_name)?;
                writeln!(self.out, "\npub use unchecked::{type_name};")?;
            }
        } else if !shape.values.is_empty() {
            self.claim(&type_name)?;
            writeln!(self.out, "\nenumeration!({type_name} {{")?;
            for value in &shape.values {
                writeln!(self.out, "    {} = {value:?},", names::pascal(value))?;
            }
            writeln!(self.out, "}});")?;
        } else if shape.kind == ShapeKind::Structure && !shape.eventstream {
            self.claim(&type_name)?;
            self.structure(name, &type_name)?;
            if self.service.is_validated(name) {
                self.validate(name, &type_name)?;
            }
        }
        for (event, member) in shape.members.iter().filter(|_| shape.eventstream) {
            if self.service.shape(&member.shape).event {
                self.event(event, &self.service.type_name(&member.shape))?;
            }
        }
        Ok(())
    }

    fn structure(&mut self, name: &str, type_name: &str) -> Result<()> {
        let (service, shape) = (self.service, self.service.shape(name));
        let is_response = service.in_responses.contains(name);
        let has_secrets = service.has_secrets(name);
        // The types that come with hand-written validation need not be `Clone` or `PartialEq`.
        let is_plain = !service.config.handwritten_validation;
        let derives = [
            ("Clone", is_plain),
            ("Debug", !has_secrets),
            ("Default", is_response && service.has_default(name)),
            ("PartialEq", is_plain),
            ("Serialize", is_response),
        ];
        let derives = derives.iter().filter(|(_, has)| *has).map(|(name, _)| name.to_string());
        writeln!(self.out, "\n#[derive({})]\npub struct {type_name} {{", list(derives))?;
        for (field, member) in &shape.members {
            if service.shape(&member.shape).eventstream {
                continue;
            }
            let mut rust = match service.member_type(Side::Response, name, field) {
                Some(own) => own.to_owned(),
                None => self.boxed(name, member, service.valid_type(name, &member.shape)),
            };
            let mut serde = format!("rename = {:?}", service.wire_name(field, member)?);
            if service.overrides(name).is_some_and(|own| own.omitted_if_empty.contains(field)) {
                ensure!(!service.is_validated(name), "{field}: a request cannot omit it");
                let container = rust.split('<').next().unwrap_or_default();
                write!(serde, ", skip_serializing_if = \"{container}::is_empty\"")?;
            } else if !shape.requires(field) {
                rust = format!("Option<{rust}>");
                serde += ", skip_serializing_if = \"Option::is_none\"";
            }
            if is_response {
                writeln!(self.out, "    #[serde({serde})]")?;
            }
            writeln!(self.out, "    pub {}: {rust},", names::snake(field))?;
        }
        writeln!(self.out, "}}")?;
        if has_secrets {
            self.out += &opaque_debug(type_name);
        }
        Ok(())
    }

    fn boxed(&self, structure: &str, member: &ShapeMember, rust: String) -> String {
        if self.service.is_recursive(structure, member) { format!("Box<{rust}>") } else { rust }
    }

    fn validate(&mut self, name: &str, type_name: &str) -> Result<()> {
        let (service, shape) = (self.service, self.service.shape(name));
        writeln!(
            self.out,
            "
impl validation::Validate for {type_name} {{
    type Unchecked = unchecked::{type_name};

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {{"
        )?;
        for (field, member) in service.validation_order(name) {
            let presence = if shape.requires(field) { "required" } else { "optional" };
            let secret = if service.is_sensitive(&member.shape) { ".sensitive()" } else { "" };
            let at = format!("at.member({:?}){secret}", names::in_message(field));
            let rule = if service.is_recursive(name, member) {
                format!(
                    "validation::StructureRule::<Box<{}>>::RULE",
                    service.type_name(&member.shape)
                )
            } else {
                format!("rules::{}", service.rule_name(&member.shape))
            };
            let field = names::snake(field);
            let check = format!("violations.{presence}({at}, unchecked.{field}, &{rule})");
            writeln!(self.out, "        let {field} = {check};")?;
        }
        let fields = shape.members.iter().map(|(name, _)| match names::snake(name) {
            field if shape.requires(name) => format!("{field}: {field}?"),
            field => field,
        });
        Ok(writeln!(self.out, "        Some(Self {{ {} }})\n    }}\n}}", list(fields))?)
    }

    fn event(&mut self, event: &str, type_name: &str) -> Result<()> {
        Ok(writeln!(
            self.out,
            "
impl From<{type_name}> for protocol::StreamEvent<{type_name}> {{
    fn from(members: {type_name}) -> Self {{
        protocol::StreamEvent {{ name: {event:?}, members }}
    }}
}}"
        )?)
    }

    /// Makes each input a `Request`, and names inputs and outputs after their operations.
    fn requests(&mut self) -> Result<()> {
        let (service, mut done) = (self.service, BTreeSet::new());
        for name in service.model.operations.keys() {
            let input = service.generated_root(name, Side::Request).map(|input| {
                let has_two_forms = service.in_responses.contains(&input.shape);
                let is_unchecked = has_two_forms && !service.is_validated(&input.shape);
                let module = if is_unchecked { "unchecked::" } else { "" };
                module.to_owned() + &service.type_name(&input.shape)
            });
            let output = service.generated_root(name, Side::Response);
            let output = output.map(|output| service.type_name(&output.shape));
            for (suffix, own) in [("Input", &input), ("Output", &output)] {
                let alias = names::pascal(name) + suffix;
                if let Some(own) = own.as_ref().filter(|own| **own != alias) {
                    self.claim(&alias)?;
                    writeln!(self.out, "\npub type {alias} = {own};")?;
                }
            }
            let Some(input) = input else { continue };
            if done.insert((input.clone(), "Request")) {
                self.request(&input)?;
            }
            let is_for_account = service.config.operations[name] == ResourceScope::Account;
            if is_for_account && done.insert((input.clone(), "FromRequest")) {
                writeln!(self.out, "\nimpl validation::FromRequest for {input} {{{AS_IT_IS}}}")?;
            }
        }
        Ok(())
    }

    fn request(&mut self, input: &str) -> Result<()> {
        let config = &self.service.config;
        let module = if config.handwritten_errors { "crate::errors" } else { "specs" };
        let spec = config.violation_spec.as_deref().unwrap_or("VALIDATION");
        let mut rejection = format!("&{module}::{spec}");
        if config.handwritten_validation {
            writeln!(self.out, "\nimpl validation::Validate for {input} {{{NO_RULES}}}")?;
            // Nothing reports a violation, so any error of the service will do.
            rejection = "crate::SERVICE.invalid".to_owned();
        }
        writeln!(self.out, "\nimpl validation::ValidatedRequest for {input} {{")?;
        let constant = "const REJECTION: &'static api_wire::error::ErrorSpec";
        Ok(writeln!(self.out, "    {constant} = {rejection};\n}}")?)
    }

    fn unchecked(&mut self) -> Result<()> {
        let service = self.service;
        writeln!(self.out, "\n/// Requests as they are decoded, before validation.")?;
        writeln!(self.out, "pub mod unchecked {{\n    use serde::Deserialize;")?;
        let is_structure = |name: &&String| service.shape(name).kind == ShapeKind::Structure;
        for name in service.in_requests.iter().filter(is_structure) {
            self.unchecked_structure(name)?;
        }
        Ok(writeln!(self.out, "}}")?)
    }

    fn unchecked_structure(&mut self, name: &str) -> Result<()> {
        let (service, type_name) = (self.service, self.service.type_name(name));
        // With hand-written validation, this struct can be part of a handler's input.
        let needs_debug = service.config.handwritten_validation;
        let debug = if needs_debug && !service.has_secrets(name) { "Debug, " } else { "" };
        writeln!(self.out, "\n    #[derive({debug}Default, Deserialize)]")?;
        writeln!(self.out, "    pub struct {type_name} {{")?;
        for (field, member) in &service.shape(name).members {
            let mut rust = match service.member_type(Side::Request, name, field) {
                Some(own) => own.to_owned(),
                None => self.boxed(name, member, service.unchecked_type(&member.shape)),
            };
            let mut serde = format!("rename = {:?}", service.wire_name(field, member)?);
            if service.overrides(name).is_some_and(|own| own.defaulted.contains(field)) {
                serde += ", default";
            } else {
                rust = format!("Option<{rust}>");
            }
            writeln!(self.out, "        #[serde({serde})]")?;
            writeln!(self.out, "        pub {}: {rust},", names::snake(field))?;
        }
        writeln!(self.out, "    }}")?;
        if needs_debug && service.has_secrets(name) {
            self.out += &opaque_debug(&type_name);
        }
        Ok(())
    }

    fn rules(&mut self) -> Result<()> {
        let service = self.service;
        writeln!(self.out, "\n/// The constraints of the shapes inside requests.")?;
        writeln!(self.out, "mod rules {{\n    use api_wire::validation::*;\n")?;
        let parents = service.in_requests.iter().map(|name| service.shape(name));
        let members: BTreeSet<&str> = parents.flat_map(|parent| parent.children()).collect();
        for name in members {
            let (constant, rust) = (service.rule_name(name), service.rule_type(name));
            let rule = service.rule(name).with_context(|| format!("shape {name}"))?;
            self.claim(&format!("rules::{constant}"))?;
            writeln!(self.out, "    pub(super) const {constant}: {rust} = {rule};")?;
        }
        Ok(writeln!(self.out, "}}")?)
    }
}

/// An implementation of `Debug` that shows no member.
fn opaque_debug(type_name: &str) -> String {
    format!(
        "
impl std::fmt::Debug for {type_name} {{
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {{
        f.debug_struct({type_name:?}).finish_non_exhaustive()
    }}
}}
"
    )
}

/// The body of `Validate` for a request that only hand-written code checks.
const NO_RULES: &str = "
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
";

/// The body of `FromRequest` for a request that goes to its handler unchanged.
const AS_IT_IS: &str = "
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
";

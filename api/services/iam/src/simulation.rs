//! The results of policy simulations. They are written by hand, because they have members that
//! AWS's model lacks. Those are set only if the request has the option [`STORED`].

use api_policy_engine::{
    AccessDecision, AccessRequest, DecisionExplanation, MatchedStatement, PolicySource,
};
use api_wire::arn::Arn;
use serde::Serialize;

/// Millrace's own `ResourceHandlingOption`: use each resource's stored policy and tags.
pub const STORED: &str = "Stored";
/// About the size of an element's markup.
const MARKUP_BYTES: usize = 256;

/// The decision for one action on one resource.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct SimulatedDecision {
    eval_action_name: String,
    eval_resource_name: String,
    eval_decision: &'static str,
    matched_statements: Vec<Statement>,
    missing_context_values: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    permissions_boundary_decision_detail: Option<BoundaryDetail>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Statement {
    source_policy_id: String,
    source_policy_type: &'static str,
    start_position: Position,
    end_position: Position,
    #[serde(skip_serializing_if = "Option::is_none")]
    sid: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    statement_number: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Position {
    line: u32,
    column: u32,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
struct BoundaryDetail {
    allowed_by_permissions_boundary: bool,
}

impl SimulatedDecision {
    /// The result for a request, with Millrace's own members.
    pub fn new(request: &AccessRequest<'_>, found: DecisionExplanation<'_>) -> SimulatedDecision {
        let detail =
            |allowed_by_permissions_boundary| BoundaryDetail { allowed_by_permissions_boundary };
        SimulatedDecision {
            eval_action_name: request.action.to_owned(),
            eval_resource_name: request.resource.to_owned(),
            eval_decision: match found.decision {
                AccessDecision::Allowed => "allowed",
                AccessDecision::ExplicitDeny(_) => "explicitDeny",
                AccessDecision::ImplicitDeny(_) | AccessDecision::TooComplex => "implicitDeny",
            },
            matched_statements: found.statements.iter().map(Statement::new).collect(),
            missing_context_values: found.missing_keys.into_iter().collect(),
            permissions_boundary_decision_detail: found.boundary_allows.map(detail),
            reason: Some(found.decision.reason(request.action)),
        }
    }

    /// Removes the members that AWS's model lacks.
    pub fn remove_extensions(&mut self) {
        self.reason = None;
        for statement in &mut self.matched_statements {
            (statement.sid, statement.statement_number) = (None, None);
        }
    }

    /// Roughly its size in a reply.
    pub fn bytes(&self) -> usize {
        let labels =
            self.matched_statements.iter().map(|one| one.sid.as_ref().map_or(0, String::len));
        let names = self.missing_context_values.iter().chain([&self.eval_resource_name]);
        labels.chain(names.map(String::len)).map(|bytes| MARKUP_BYTES + bytes).sum()
    }
}

impl Statement {
    /// A managed policy is compiled under its ARN, and an inline one as `KIND_HOLDER_NAME`.
    fn new(matched: &MatchedStatement<'_>) -> Statement {
        let (name, location) = (matched.policy, matched.location);
        let without_path = name.rsplit('/').next().unwrap_or(name);
        let holder = ["user", "group", "role"].into_iter().find(|kind| name.starts_with(kind));
        let (id, kind) = match (matched.source, Arn::parse(name)) {
            (PolicySource::Resource | PolicySource::Trust, _) => (name, "resource"),
            (_, Some(Arn { account: "aws", .. })) => (without_path, "aws-managed"),
            (_, Some(_)) => (without_path, "user-managed"),
            (_, None) => (name, holder.unwrap_or("none")),
        };
        let position =
            |api_policy_engine::DocumentPosition { line, column }| Position { line, column };
        Statement {
            source_policy_id: id.to_owned(),
            source_policy_type: kind,
            start_position: position(location.start),
            end_position: position(location.end),
            sid: matched.sid.map(str::to_owned),
            statement_number: Some(location.number),
        }
    }
}

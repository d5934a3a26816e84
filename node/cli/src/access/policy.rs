//! `millrace policy explain`. The cluster evaluates the policies, with the engine that enforces
//! them.

use anyhow::{Context, ensure};
use clap::{Args, Subcommand};
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::Value;

use super::{SharedAccessFlags, items};

/// The subcommands of `policy`.
#[derive(Subcommand, Debug)]
pub enum PolicyCommand {
    /// Show whether an action is allowed, and which statements decide that.
    ///
    /// This covers the principal's policies and boundary, and the resource's own policy. It needs
    /// the permission iam:SimulatePrincipalPolicy.
    Explain(ExplainFlags),
}

/// Flags of `policy explain`.
#[derive(Args, Debug)]
pub struct ExplainFlags {
    /// The action, such as sqs:SendMessage.
    action: String,
    /// The resource's ARN.
    #[arg(default_value = "*")]
    resource: String,
    /// The caller: user/NAME, role/NAME or an ARN. A role session stands for its role, without
    /// session policies [default: you].
    #[arg(long)]
    principal: Option<String>,
    /// A condition key's value, such as aws:SourceIp=10.0.0.7. Can be repeated.
    #[arg(long, value_name = "KEY=VALUE")]
    context: Vec<String>,
}

impl PolicyCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let PolicyCommand::Explain(explain) = self;
        explain.check()?;
        let mut connection = shared.target.client(env).await?;
        let principal = explain.principal(&mut connection).await?;
        let mut members = vec![
            ("PolicySourceArn", principal.as_str()),
            ("ActionNames.member.1", &explain.action),
            ("ResourceArns.member.1", &explain.resource),
            // Our extension: use the resource's stored policy and tags, and name the statements.
            ("ResourceHandlingOption", "Stored"),
        ];
        let context = explain.context_members()?;
        members.extend(context.iter().map(|(name, value)| (name.as_str(), *value)));
        let simulated = connection.iam("SimulatePrincipalPolicy", &members).await?;
        let result = &simulated["EvaluationResults"][0];
        shared.print(result, explain.describe(&principal, result));
        Ok(())
    }
}

impl ExplainFlags {
    /// Rejects questions that would get a misleading "Denied".
    fn check(&self) -> anyhow::Result<()> {
        let ExplainFlags { action, resource, .. } = self;
        ensure!(resource == "*" || resource.starts_with("arn:"), "{resource} is not an ARN");
        let is_batched = ["sqs:", "sns:"].iter().any(|service| action.starts_with(service));
        if let Some(single) = action.strip_suffix("Batch").filter(|_| is_batched) {
            anyhow::bail!("{action} is not an action: batches need {single}");
        }
        ensure!(
            !self.principal.as_ref().is_some_and(|name| name.ends_with(".amazonaws.com")),
            "services cannot be explained; `millrace events --kind denied` shows their denials"
        );
        Ok(())
    }

    /// The ARN of the user or role.
    async fn principal(&self, connection: &mut ApiConnection) -> anyhow::Result<String> {
        let own = connection.identity().await?;
        let named = self.principal.as_deref().unwrap_or(text(&own["Arn"]));
        let (account, name) = match named.splitn(6, ':').collect::<Vec<_>>()[..] {
            ["arn", _, _, _, account, name] => (account, name),
            _ => (text(&own["Account"]), named),
        };
        Ok(match name.split('/').collect::<Vec<_>>()[..] {
            ["assumed-role", role, _] => format!("arn:aws:iam::{account}:role/{role}"),
            _ => format!("arn:aws:iam::{account}:{name}"),
        })
    }

    fn context_members(&self) -> anyhow::Result<Vec<(String, &str)>> {
        let mut members = Vec::new();
        for (number, pair) in (1..).zip(&self.context) {
            let (key, value) = pair.split_once('=').context("--context must be KEY=VALUE")?;
            let entry = format!("ContextEntries.member.{number}");
            members.push((format!("{entry}.ContextKeyName"), key));
            members.push((format!("{entry}.ContextKeyType"), "string"));
            members.push((format!("{entry}.ContextKeyValues.member.1"), value));
        }
        Ok(members)
    }

    fn describe(&self, principal: &str, result: &Value) -> Vec<String> {
        let call = format!("{} on {} for {principal}", self.action, self.resource);
        let mut lines = match text(&result["EvalDecision"]) {
            "allowed" => vec![format!("Allowed: {call}")],
            _ => vec![format!("Denied: {call}"), format!("  {}", text(&result["Reason"]))],
        };
        for statement in items(&result["MatchedStatements"]) {
            let sid = statement["Sid"].as_str().map(|sid| format!(" ({sid})"));
            lines.push(format!(
                "  statement {}{} of the {} policy {}",
                statement["StatementNumber"],
                sid.unwrap_or_default(),
                text(&statement["SourcePolicyType"]),
                text(&statement["SourcePolicyId"]),
            ));
        }
        for key in items(&result["MissingContextValues"]).map(text) {
            lines.push(format!("  {key} was treated as absent; set it with --context"));
        }
        lines
    }
}

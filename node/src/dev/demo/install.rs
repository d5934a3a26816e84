//! Creates the shop's resources. Each step also works on the data of an earlier run.

use std::io::{Cursor, Write};
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context, ensure};
use bytes::Bytes;
use http::Request;
use node_cli::resources::ResourceFile;
use node_client::api::{AUTOSCALING, CLOUDWATCH, VIDEO};
use node_client::{ApiConnection, ApiTarget, has_code, with_timeout};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};
use zip::write::SimpleFileOptions;

use super::{CAMERA, CLIP_SECONDS, DemoShop, PACKERS, PACKERS_MAX, PACKING, REGION, arn};
use crate::dev::setup::DevSetup;
use crate::settings::ffmpeg;

const ROLE: &str = "shop-services";
const FUNCTION: &str = "/2015-03-31/functions/shop-invoicer";
/// How long the runner may take to offer its runtimes.
const RUNNER_TIMEOUT: Duration = Duration::from_secs(30);
const RUNNER_PAUSE: Duration = Duration::from_millis(250);

/// Returns the banner's lines, which say what has joined.
pub(super) async fn all(shop: &mut DemoShop, setup: &DevSetup) -> anyhow::Result<String> {
    let client = ApiTarget::at(shop.endpoint.parse()?).client(&shop.env).await?;
    let (client, directory) = (&mut shop.signed(client)?, &setup.data.demo());
    std::fs::create_dir_all(directory)?;
    role(client).await?;
    apply(shop, &directory.join("shop.toml"), include_str!("shop.toml")).await?;
    scaling(client).await?;
    let function = if setup.runs_functions() {
        function(shop, client, directory).await
    } else {
        Err(anyhow::anyhow!("this dev runs no functions"))
    };
    shop.ledger.lock().has_function = function.is_ok();
    let camera = camera(client).await.map(|clip| shop.clip = Some(clip));
    let line = |label: &str, outcome: anyhow::Result<()>| match outcome {
        Ok(()) => format!("Its {label} has joined."),
        Err(error) => format!("It has no {label}: {error:#}."),
    };
    let (function, camera) = (line("function", function), line("camera", camera));
    let tour = "The demonstration shop is open. Take the tour in the console.";
    Ok(format!("{tour}\n{function}\n{camera}\n\n"))
}

/// The files stay in the data directory, as examples for `millrace apply`.
async fn apply(shop: &DemoShop, path: &Path, declarations: &str) -> anyhow::Result<()> {
    std::fs::write(path, declarations)?;
    let (id, secret) = shop.access.root_key()?;
    ResourceFile::read(path)?.init(&shop.endpoint, REGION, &id, &secret).await
}

/// The role of the delivery stream and the function. It reaches only the shop's resources.
async fn role(client: &mut ApiConnection) -> anyhow::Result<()> {
    let policy =
        |statement| json!({ "Version": "2012-10-17", "Statement": [statement] }).to_string();
    let trust = policy(json!({
        "Effect": "Allow",
        "Principal": { "Service": ["firehose.amazonaws.com", "lambda.amazonaws.com"] },
        "Action": "sts:AssumeRole",
    }));
    let rights = policy(json!({
        "Effect": "Allow",
        "Action": ["kinesis:*", "logs:*", "s3:*", "sqs:*"],
        "Resource": [
            arn("kinesis", "stream/shop-clicks"),
            arn("logs", "log-group:/aws/lambda/shop-invoicer*"),
            arn("sqs", "shop-invoices"),
            "arn:aws:s3:::shop-lake",
            "arn:aws:s3:::shop-lake/*",
        ],
    }));
    let name = ("RoleName", ROLE);
    let created = client.iam("CreateRole", &[name, ("AssumeRolePolicyDocument", &trust)]).await;
    or_exists(created, "EntityAlreadyExists")?;
    let members = [name, ("PolicyName", ROLE), ("PolicyDocument", &rights)];
    client.iam("PutRolePolicy", &members).await.map(drop)
}

/// An alarm on the backlog of packing calls in all packers, and sends them home afterwards.
async fn scaling(client: &mut ApiConnection) -> anyhow::Result<()> {
    let group = json!({
        "AutoScalingGroupName": PACKERS, "MinSize": 1, "MaxSize": PACKERS_MAX, "DefaultCooldown": 0,
        "LaunchTemplate": { "LaunchTemplateName": PACKERS },
        "AvailabilityZones": [format!("{REGION}a")],
    });
    or_exists(client.invoke(AUTOSCALING, "CreateAutoScalingGroup", &group).await, "AlreadyExists")?;
    let mut alarm = json!({
        "AlarmName": "shop-backlog", "AlarmDescription": "Orders wait to be packed.",
        "Namespace": "AWS/SQS", "MetricName": "ApproximateNumberOfMessagesVisible",
        "Dimensions": [{ "Name": "QueueName", "Value": PACKING }],
        "Statistic": "Maximum", "Period": 10, "EvaluationPeriods": 1,
        "ComparisonOperator": "GreaterThanThreshold", "Threshold": 15,
    });
    for (actions, name, size) in [("AlarmActions", "rush", PACKERS_MAX), ("OKActions", "calm", 1)] {
        let policy = json!({
            "AutoScalingGroupName": PACKERS, "PolicyName": name,
            "AdjustmentType": "ExactCapacity", "ScalingAdjustment": size,
        });
        let output = client.invoke(AUTOSCALING, "PutScalingPolicy", &policy).await?;
        alarm[actions] = json!([output["PolicyARN"]]);
    }
    client.invoke(CLOUDWATCH, "PutMetricAlarm", &alarm).await.map(drop)
}

/// A sandbox may hide the Python on the `PATH`, so only a call shows whether the function can run.
async fn function(
    shop: &DemoShop,
    client: &mut ApiConnection,
    directory: &Path,
) -> anyhow::Result<()> {
    ffmpeg::find("python3".as_ref()).context("python3 is not on the PATH")?;
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    zip.start_file("bootstrap", SimpleFileOptions::default().unix_permissions(0o755))?;
    zip.write_all(include_bytes!("invoicer.py"))?;
    std::fs::write(directory.join("invoicer.zip"), zip.finish()?.into_inner())?;
    apply(shop, &directory.join("function.toml"), include_str!("function.toml")).await?;
    if let Err(error) = try_function(client).await {
        client.send("lambda", Request::delete(FUNCTION), Bytes::new()).await?;
        return Err(error);
    }
    apply(shop, &directory.join("invoices.toml"), include_str!("invoices.toml")).await
}

async fn try_function(client: &mut ApiConnection) -> anyhow::Result<()> {
    let began = Instant::now();
    let result = loop {
        let request = Request::post(format!("{FUNCTION}/invocations"));
        match client.send("lambda", request, r#"{"Records": []}"#.into()).await {
            Err(_) if began.elapsed() < RUNNER_TIMEOUT => sleep(RUNNER_PAUSE).await,
            result => break serde_json::from_slice::<Value>(&result?)?,
        }
    };
    ensure!(result == "done", "python3 does not run in a function: {}", result["errorMessage"]);
    Ok(())
}

/// Renders the clip once. An encoder that ran all the time would cost more than the whole shop.
async fn camera(client: &mut ApiConnection) -> anyhow::Result<Bytes> {
    let program = ffmpeg::find("ffmpeg".as_ref()).context("ffmpeg is not on the PATH")?;
    let flags = format!(
        "-v error -f lavfi -i testsrc=size=320x180:rate=10 -t {CLIP_SECONDS} -c:v libx264 -crf 30 \
         -pix_fmt yuv420p -bf 0 -g 20 -f matroska -cluster_time_limit 10000 -"
    );
    let mut command = tokio::process::Command::new(program);
    command.args(flags.split(' ')).stdin(Stdio::null()).kill_on_drop(true);
    let output =
        with_timeout(async { Ok(command.output().await?) }).await.context("ffmpeg failed")?;
    ensure!(output.status.success(), "ffmpeg cannot encode H.264");
    let stream = json!({ "StreamName": CAMERA, "DataRetentionInHours": 1 });
    or_exists(client.invoke(VIDEO, "CreateStream", &stream).await, "ResourceInUseException")?;
    Ok(output.stdout.into())
}

fn or_exists(created: anyhow::Result<Value>, code: &str) -> anyhow::Result<()> {
    created.map(drop).or_else(|error| if has_code(&error, code) { Ok(()) } else { Err(error) })
}

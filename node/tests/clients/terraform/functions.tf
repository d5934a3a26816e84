# Functions with the settings of the public module terraform-aws-modules/lambda: its defaults, and
# its examples of asynchronous calls, mappings, aliases and triggers.

data "aws_partition" "thumbnails" {}

locals {
  thumbnails_managed = "arn:${data.aws_partition.thumbnails.partition}:iam::aws:policy"
}

resource "aws_s3_bucket" "thumbnails_code" {
  bucket = "thumbnails-code"
}

# The archive has one file, a.py, with a function f that returns its event.
resource "aws_s3_object" "thumbnails_code" {
  bucket = aws_s3_bucket.thumbnails_code.id
  key    = "code.zip"
  content_base64 = join("", [
    "UEsDBBQAAAAAAAAAIQCW7C0EFgAAABYAAAAEAAAAYS5weWRlZiBmKGUsIF8pOiByZXR1cm4gZQpQSwECFAMUAAAA",
    "AAAAACEAluwtBBYAAAAWAAAABAAAAAAAAAAAAAAApIEAAAAAYS5weVBLBQYAAAAAAQABADIAAAA4AAAAAAA=",
  ])
}

resource "aws_sns_topic" "thumbnails_failed" {
  name_prefix = "thumbnails"
}

resource "aws_sqs_queue" "thumbnails_done" {
  name_prefix = "thumbnails"
}

resource "aws_sqs_queue" "thumbnails_wanted" {
  name = "thumbnails-wanted"
}

resource "aws_kinesis_stream" "thumbnails" {
  name        = "thumbnails"
  shard_count = 1
}

resource "aws_cloudwatch_log_group" "thumbnails" {
  name              = "/aws/lambda/thumbnails"
  retention_in_days = var.full ? 14 : null
  tags              = var.full ? { team = "media" } : {}
}

data "aws_iam_policy_document" "thumbnails_trust" {
  statement {
    actions = ["sts:AssumeRole"]
    principals {
      type        = "Service"
      identifiers = ["lambda.amazonaws.com"]
    }
  }
}

resource "aws_iam_role" "thumbnails" {
  name                  = "thumbnails"
  assume_role_policy    = data.aws_iam_policy_document.thumbnails_trust.json
  force_detach_policies = true
  max_session_duration  = 3600
}

data "aws_iam_policy_document" "thumbnails_logs" {
  statement {
    actions   = ["logs:CreateLogGroup", "logs:CreateLogStream", "logs:PutLogEvents"]
    resources = [for end in [":*", ":*:*"] : "${aws_cloudwatch_log_group.thumbnails.arn}${end}"]
  }
}

data "aws_iam_policy_document" "thumbnails_results" {
  statement {
    actions   = ["sns:Publish", "sqs:SendMessage", "events:PutEvents", "lambda:InvokeFunction"]
    resources = [aws_sns_topic.thumbnails_failed.arn, aws_sqs_queue.thumbnails_done.arn]
  }
}

data "aws_iam_policy" "thumbnails_network" {
  arn = "${local.thumbnails_managed}/service-role/AWSLambdaENIManagementAccess"
}

data "aws_iam_policy" "thumbnails_tracing" {
  arn = "${local.thumbnails_managed}/AWSXRayDaemonWriteAccess"
}

# AWS's patterns look this one up by its name.
data "aws_iam_policy" "thumbnails_basic" {
  name = "AWSLambdaBasicExecutionRole"
}

resource "aws_iam_role_policy" "thumbnails" {
  for_each = {
    logs    = data.aws_iam_policy_document.thumbnails_logs.json
    results = data.aws_iam_policy_document.thumbnails_results.json
    network = data.aws_iam_policy.thumbnails_network.policy
    tracing = data.aws_iam_policy.thumbnails_tracing.policy
  }
  name   = "thumbnails-${each.key}"
  role   = aws_iam_role.thumbnails.name
  policy = each.value
}

resource "aws_iam_role_policy_attachment" "thumbnails" {
  for_each = {
    basic  = data.aws_iam_policy.thumbnails_basic.arn
    queue  = "${local.thumbnails_managed}/service-role/AWSLambdaSQSQueueExecutionRole"
    stream = "${local.thumbnails_managed}/service-role/AWSLambdaKinesisExecutionRole"
  }
  role       = aws_iam_role.thumbnails.name
  policy_arn = each.value
}

# Without its optional settings it is replaced, and the published function keeps the old version.
resource "aws_lambda_layer_version" "thumbnails" {
  layer_name               = "thumbnails"
  s3_bucket                = aws_s3_object.thumbnails_code.bucket
  s3_key                   = aws_s3_object.thumbnails_code.key
  description              = var.full ? "Shared code" : null
  license_info             = var.full ? "MIT" : null
  compatible_runtimes      = var.full ? ["python3.12", "python3.13"] : null
  compatible_architectures = var.full ? ["arm64"] : null
}

resource "aws_lambda_function" "thumbnails" {
  function_name                  = "thumbnails"
  description                    = ""
  role                           = aws_iam_role.thumbnails.arn
  runtime                        = "python3.12"
  handler                        = "a.f"
  package_type                   = "Zip"
  architectures                  = ["arm64"]
  layers                         = [aws_lambda_layer_version.thumbnails.arn]
  memory_size                    = 128
  timeout                        = 3
  reserved_concurrent_executions = var.full ? 5 : -1
  publish                        = true
  s3_bucket                      = aws_s3_object.thumbnails_code.bucket
  s3_key                         = aws_s3_object.thumbnails_code.key
  tags                           = { terraform-aws-modules = "lambda" }
  depends_on                     = [aws_iam_role_policy.thumbnails, aws_iam_role_policy_attachment.thumbnails]

  ephemeral_storage {
    size = var.full ? 2048 : 512
  }
  logging_config {
    log_format       = var.full ? "JSON" : "Text"
    system_log_level = var.full ? "WARN" : null
  }
  tracing_config {
    mode = var.full ? "Active" : "PassThrough"
  }
  dynamic "vpc_config" {
    for_each = var.full ? [1] : []
    content {
      subnet_ids         = ["subnet-0a", "subnet-0b"]
      security_group_ids = ["sg-0a"]
    }
  }
  dynamic "snap_start" {
    for_each = var.full ? [1] : []
    content {
      apply_on = "PublishedVersions"
    }
  }
  dynamic "dead_letter_config" {
    for_each = var.full ? [1] : []
    content {
      target_arn = aws_sns_topic.thumbnails_failed.arn
    }
  }
}

# The example of asynchronous calls publishes no version.
resource "aws_lambda_function" "thumbnails_async" {
  function_name = "thumbnails-async"
  role          = aws_iam_role.thumbnails.arn
  runtime       = "python3.12"
  handler       = "a.f"
  architectures = ["arm64"]
  s3_bucket     = aws_s3_object.thumbnails_code.bucket
  s3_key        = aws_s3_object.thumbnails_code.key
  depends_on    = [aws_iam_role_policy.thumbnails]

  ephemeral_storage {
    size = 512
  }
  logging_config {
    log_format = "Text"
  }
}

# The module makes both, although they name the same settings of $LATEST.
resource "aws_lambda_function_event_invoke_config" "thumbnails_async" {
  for_each                     = { version = aws_lambda_function.thumbnails_async.version, unqualified = null }
  function_name                = aws_lambda_function.thumbnails_async.function_name
  qualifier                    = each.value
  maximum_event_age_in_seconds = 100
  maximum_retry_attempts       = 1
  destination_config {
    on_failure {
      destination = aws_sns_topic.thumbnails_failed.arn
    }
    on_success {
      destination = aws_sqs_queue.thumbnails_done.arn
    }
  }
}

resource "aws_lambda_alias" "thumbnails" {
  name             = "current"
  description      = ""
  function_name    = aws_lambda_function.thumbnails.function_name
  function_version = var.full ? aws_lambda_function.thumbnails.version : "$LATEST"
}

data "aws_lambda_alias" "thumbnails" {
  name          = aws_lambda_alias.thumbnails.name
  function_name = aws_lambda_alias.thumbnails.function_name
  depends_on    = [aws_lambda_alias.thumbnails]
}

resource "aws_lambda_function_event_invoke_config" "thumbnails_alias" {
  function_name                = aws_lambda_function.thumbnails.function_name
  qualifier                    = data.aws_lambda_alias.thumbnails.name
  maximum_event_age_in_seconds = 100
}

# A trigger may name a service that is not served here.
resource "aws_lambda_permission" "thumbnails_rule" {
  for_each            = { version = aws_lambda_function.thumbnails.version, unqualified = null }
  function_name       = aws_lambda_function.thumbnails.function_name
  qualifier           = each.value
  statement_id_prefix = "rule"
  action              = "lambda:InvokeFunction"
  principal           = "events.amazonaws.com"
  source_arn          = "arn:${data.aws_partition.thumbnails.partition}:events:eu-west-1:123456789012:rule/scan"
}

resource "aws_lambda_permission" "thumbnails_organization" {
  function_name    = aws_lambda_function.thumbnails.function_name
  qualifier        = aws_lambda_alias.thumbnails.name
  statement_id     = "organization"
  action           = "lambda:InvokeFunction"
  principal        = "config.amazonaws.com"
  principal_org_id = "o-0123456789"
}

resource "aws_lambda_event_source_mapping" "thumbnails_queue" {
  function_name           = aws_lambda_alias.thumbnails.arn
  event_source_arn        = aws_sqs_queue.thumbnails_wanted.arn
  function_response_types = var.full ? ["ReportBatchItemFailures"] : null
  tags                    = var.full ? { team = "media" } : {}
  dynamic "scaling_config" {
    for_each = var.full ? [1] : []
    content {
      maximum_concurrency = 20
    }
  }
  dynamic "metrics_config" {
    for_each = var.full ? [1] : []
    content {
      metrics = ["EventCount"]
    }
  }
}

resource "aws_lambda_event_source_mapping" "thumbnails_stream" {
  function_name     = aws_lambda_function.thumbnails.arn
  event_source_arn  = aws_kinesis_stream.thumbnails.arn
  starting_position = "LATEST"
  dynamic "filter_criteria" {
    for_each = var.full ? [1] : []
    content {
      filter {
        pattern = jsonencode({ data = { width = [{ numeric = [">", 0, "<=", 100] }], kind = ["photo"] } })
      }
    }
  }
}

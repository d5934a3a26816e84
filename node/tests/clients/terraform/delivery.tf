# A bucket's events go to a queue, and a topic's messages go through Firehose to the bucket.

resource "aws_s3_bucket" "archive" {
  bucket        = "archive"
  force_destroy = true
  tags          = local.tags
}

resource "aws_sqs_queue" "uploads" {
  name = "uploads"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{
    Effect    = "Allow", Principal = { Service = "s3.amazonaws.com" }, Action = "sqs:SendMessage", Resource = "*"
    Condition = { ArnEquals = { "aws:SourceArn" = aws_s3_bucket.archive.arn } }
  }] })
}

resource "aws_s3_bucket_notification" "uploads" {
  bucket = aws_s3_bucket.archive.id
  queue {
    queue_arn     = aws_sqs_queue.uploads.arn
    events        = ["s3:ObjectCreated:*"]
    filter_prefix = var.full ? "billing/" : null
  }
}

resource "aws_iam_role" "delivery" {
  name = "delivery"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{
    Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = ["firehose.amazonaws.com", "sns.amazonaws.com"] }
  }] })
}

resource "aws_kinesis_firehose_delivery_stream" "archive" {
  name        = "archive"
  destination = "extended_s3"
  tags        = local.tags
  server_side_encryption {
    enabled = var.full
  }
  extended_s3_configuration {
    role_arn            = aws_iam_role.delivery.arn
    bucket_arn          = aws_s3_bucket.archive.arn
    prefix              = var.full ? "billing/!{timestamp:yyyy}/" : null
    error_output_prefix = var.full ? "errors/" : null
    buffering_interval  = var.full ? 60 : null
    compression_format  = var.full ? "GZIP" : null
    custom_time_zone    = var.full ? "Asia/Tokyo" : null
    file_extension      = var.full ? ".json.gz" : null
    processing_configuration {
      enabled = var.full
      processors {
        type = "AppendDelimiterToRecord"
      }
    }
  }
}

resource "aws_kinesis_firehose_delivery_stream" "collector" {
  name        = "collector"
  destination = "http_endpoint"
  http_endpoint_configuration {
    name           = "collector"
    url            = "https://collector.invalid"
    access_key     = "secret"
    role_arn       = aws_iam_role.delivery.arn
    s3_backup_mode = var.full ? "AllData" : null
    s3_configuration {
      role_arn   = aws_iam_role.delivery.arn
      bucket_arn = aws_s3_bucket.archive.arn
    }
  }
}

resource "aws_sns_topic_subscription" "archive" {
  topic_arn             = aws_sns_topic.billing.arn
  protocol              = "firehose"
  endpoint              = aws_kinesis_firehose_delivery_stream.archive.arn
  subscription_role_arn = aws_iam_role.delivery.arn
}

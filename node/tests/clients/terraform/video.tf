# Video streams. The provider replaces one whose retention or key changes.

resource "aws_kinesis_video_stream" "door" {
  name                    = "door"
  data_retention_in_hours = 24
  kms_key_id              = "alias/aws/kinesisvideo"
  device_name             = var.full ? "first" : "second"
  media_type              = var.full ? "video/h264,audio/aac" : "video/h264"
  tags                    = var.full ? { site = "north" } : {}
}

resource "aws_kinesis_video_stream" "gate" {
  name                    = "gate"
  data_retention_in_hours = var.full ? 1 : null
}

"""Copies each message of a queue to a bucket. Powertools comes from a layer."""

import os

import boto3
from aws_lambda_powertools import Logger
from aws_lambda_powertools.utilities.data_classes import SQSEvent, event_source

logger, s3 = Logger(), boto3.client("s3")


@logger.inject_lambda_context
@event_source(data_class=SQSEvent)
def handler(event, context):
    for record in event.records:
        s3.put_object(Bucket=os.environ["BUCKET"], Key=record.message_id, Body=record.body)
        logger.info("Copied")
    return boto3.__file__

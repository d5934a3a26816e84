"""The first call of a new user of boto3: everything comes from the environment."""

import boto3

sqs = boto3.client("sqs")
url = sqs.create_queue(QueueName="python")["QueueUrl"]
sqs.send_message(QueueUrl=url, MessageBody="from Python")
print(sqs.receive_message(QueueUrl=url, WaitTimeSeconds=5)["Messages"][0]["Body"])

"""The partition of an ARN follows from its region, in all services."""

import json

from support.cluster import check, client, equal, none, one, rejected

ACCOUNT = "000000000000"
PARTITIONS = {
    "cn-north-1": "aws-cn",
    "eu-isoe-west-1": "aws-iso-e",
    "eusc-de-east-1": "aws-eusc",
    "us-gov-west-1": "aws-us-gov",
    "us-iso-east-1": "aws-iso",
    "us-isob-east-1": "aws-iso-b",
    "us-isof-south-1": "aws-iso-f",
}
REGION, PARTITION = "us-gov-west-1", "aws-us-gov"


def _client(cluster, service, region=REGION):
    return client(cluster.endpoints[0], service=service, region=region)


def _arn(service, resource, partition=PARTITION, region=REGION):
    return f"arn:{partition}:{service}:{region}:{ACCOUNT}:{resource}"


def _attribute(sqs, url, name):
    return sqs.get_queue_attributes(QueueUrl=url, AttributeNames=[name])["Attributes"][name]


@check
def a_queue_has_the_partition_of_its_region(cluster):
    """the edge and the catalog agree on it, in the queue's ARN and in its policy"""
    for region, partition in PARTITIONS.items():
        sqs, name = _client(cluster, "sqs", region), cluster.name("partition")
        statement = {"Effect": "Allow", "Principal": {"AWS": ACCOUNT}, "Action": "sqs:*"}
        policy = json.dumps({"Statement": [statement]})
        url = sqs.create_queue(QueueName=name, Attributes={"Policy": policy})["QueueUrl"]
        arn = _arn("sqs", name, partition, region)
        equal(_attribute(sqs, url, "QueueArn"), arn)
        sqs.add_permission(QueueUrl=url, Label="l", AWSAccountIds=[ACCOUNT], Actions=["SendMessage"])
        given, added = json.loads(_attribute(sqs, url, "Policy"))["Statement"]
        root = {"AWS": f"arn:{partition}:iam::{ACCOUNT}:root"}
        equal([given["Principal"], added["Principal"], added["Resource"]], [root, root, arn])
        sqs.delete_queue(QueueUrl=url)


@check
def terraform_gets_urls_without_the_region(cluster):
    """its provider rejects a longer path than AWS's; other clients find the queue by that URL too"""
    endpoint, name = cluster.endpoints[0], cluster.name("terraform")
    provider = client(endpoint, region=REGION, user_agent_extra="terraform-provider-aws/6.46.0")
    url = provider.create_queue(QueueName=name)["QueueUrl"]
    equal(url, f"{endpoint}/{ACCOUNT}/{name}")
    equal(provider.get_queue_url(QueueName=name)["QueueUrl"], url)
    equal(provider.list_queues(QueueNamePrefix=name)["QueueUrls"], [url])
    equal(_attribute(_client(cluster, "sqs"), url, "QueueArn"), _arn("sqs", name))
    provider.delete_queue(QueueUrl=url)


@check
def messages_travel_by_arns_of_another_partition(cluster):
    """from a topic to a queue, to its dead-letter queue and back; ARNs of earlier versions work too"""
    sqs, sns = _client(cluster, "sqs"), _client(cluster, "sns")
    name, dead_name = cluster.name("partition"), cluster.name("dead")
    dead = sqs.create_queue(QueueName=dead_name)["QueueUrl"]
    redrive = json.dumps({"deadLetterTargetArn": _arn("sqs", dead_name), "maxReceiveCount": 1})
    url = sqs.create_queue(QueueName=name, Attributes={"RedrivePolicy": redrive})["QueueUrl"]
    topic = sns.create_topic(Name=name)["TopicArn"]
    equal(topic, _arn("sns", name))
    subscriptions = {
        sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=_arn("sqs", name, partition))["SubscriptionArn"]
        for partition in (PARTITION, "aws")
    }
    equal([arn.rpartition(":")[0] for arn in subscriptions], [topic], "subscriptions")
    rejected("InvalidParameter", sns.publish, TopicArn=_arn("sns", name, "aws-cn"), Message="m")
    sns.publish(TopicArn=_arn("sns", name, "aws"), Message="m")
    message = one(sqs, url)
    equal(json.loads(message["Body"])["TopicArn"], topic)
    sqs.change_message_visibility(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"], VisibilityTimeout=0)
    none(sqs, url)
    letter = one(sqs, dead, wait=20)
    equal(letter["Attributes"]["DeadLetterQueueSourceArn"], _arn("sqs", name))
    sqs.change_message_visibility(QueueUrl=dead, ReceiptHandle=letter["ReceiptHandle"], VisibilityTimeout=0)
    sqs.start_message_move_task(SourceArn=_arn("sqs", dead_name))
    equal(one(sqs, url, wait=20)["Body"], message["Body"])
    sns.delete_topic(TopicArn=topic)
    for queue in (url, dead):
        sqs.delete_queue(QueueUrl=queue)


@check
def streams_and_tables_have_the_partition_of_their_region(cluster):
    """their ARNs are accepted with it, and with the partition of earlier versions"""
    kinesis, dynamodb, name = _client(cluster, "kinesis"), _client(cluster, "dynamodb"), cluster.name("partition")
    kinesis.create_stream(StreamName=name, ShardCount=1)
    stream = _arn("kinesis", f"stream/{name}")
    consumer = kinesis.register_stream_consumer(StreamARN=stream, ConsumerName="c")["Consumer"]["ConsumerARN"]
    assert consumer.startswith(stream), consumer
    for partition in (PARTITION, "aws"):
        found = kinesis.describe_stream_consumer(ConsumerARN=consumer.replace(PARTITION, partition))
        equal(found["ConsumerDescription"]["StreamARN"], stream)
        at = {"StreamARN": stream.replace(PARTITION, partition)}
        iterator = kinesis.get_shard_iterator(ShardId="shardId-000000000000", ShardIteratorType="LATEST", **at)
        kinesis.get_records(ShardIterator=iterator["ShardIterator"], **at)
    kinesis.delete_stream(StreamName=name, EnforceConsumerDeletion=True)
    table = dynamodb.create_table(
        TableName=name,
        KeySchema=[{"AttributeName": "key", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "key", "AttributeType": "S"}],
        BillingMode="PAY_PER_REQUEST",
    )
    equal(table["TableDescription"]["TableArn"], _arn("dynamodb", f"table/{name}"))
    dynamodb.delete_table(TableName=name)

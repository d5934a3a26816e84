"""Sets up the path: upload -> S3 event -> topic -> queue -> function -> result in a bucket."""

import io
import json
import pathlib
import zipfile

import video

UPLOADS, RESULTS, FUNCTION = "uploads", "results", "thumbnails"
TIMEOUT_SECONDS = 5
# Without this, the function's list of failures is ignored, and the whole batch is deleted.
MAPPING = {"FunctionResponseTypes": ["ReportBatchItemFailures"]}


def create(client):
    """`client` makes a boto3 client for a service. Returns the URLs of the queue and its dead letters."""
    s3, sns, sqs, functions = map(client, ["s3", "sns", "sqs", "lambda"])
    for bucket in UPLOADS, RESULTS:
        s3.create_bucket(Bucket=bucket)
    topic = sns.create_topic(Name=UPLOADS, Attributes={"Policy": admit("s3", f"arn:aws:s3:::{UPLOADS}", "sns:Publish")})["TopicArn"]
    dead_url, dead = queue(sqs, "broken-videos")
    jobs_url, jobs = queue(
        sqs,
        "videos",
        Policy=admit("sns", topic, "sqs:SendMessage"),
        # In production, use six times the function's timeout.
        VisibilityTimeout=str(TIMEOUT_SECONDS + 1),
        RedrivePolicy=json.dumps({"deadLetterTargetArn": dead, "maxReceiveCount": 5}),
    )
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=jobs, Attributes={"RawMessageDelivery": "true"})
    events = {"TopicConfigurations": [{"TopicArn": topic, "Events": ["s3:ObjectCreated:*"]}]}
    s3.put_bucket_notification_configuration(Bucket=UPLOADS, NotificationConfiguration=events)
    functions.create_function(
        FunctionName=FUNCTION,
        Runtime="python3.12",
        Handler="thumbnails.handler",
        Code={"ZipFile": package()},
        Role=role(client("iam"), jobs),
        Timeout=TIMEOUT_SECONDS,
        MemorySize=512,
        Environment={"Variables": {"RESULTS": RESULTS}},
    )
    functions.create_event_source_mapping(
        FunctionName=FUNCTION, EventSourceArn=jobs, BatchSize=5, ScalingConfig={"MaximumConcurrency": 2}, **MAPPING
    )
    return jobs_url, dead_url


def package():
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.write(pathlib.Path(__file__).with_name("thumbnails.py"), "thumbnails.py")
        archive.write(video.__file__, "video.py")
    return file.getvalue()


def queue(sqs, name, **attributes):
    url = sqs.create_queue(QueueName=name, Attributes=attributes)["QueueUrl"]
    return url, sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]


def role(iam, jobs):
    trust = policy({"Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}})
    rights = policy(
        {"Action": ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"], "Resource": jobs},
        {"Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{UPLOADS}/*"},
        {"Action": "s3:PutObject", "Resource": f"arn:aws:s3:::{RESULTS}/*"},
        {"Action": ["logs:CreateLog*", "logs:PutLogEvents"], "Resource": f"arn:aws:logs:*:*:log-group:/aws/lambda/{FUNCTION}*"},
    )
    arn = iam.create_role(RoleName=FUNCTION, AssumeRolePolicyDocument=trust)["Role"]["Arn"]
    iam.put_role_policy(RoleName=FUNCTION, PolicyName="rights", PolicyDocument=rights)
    return arn


def admit(service, source, action):
    """A resource policy that lets a service act for one source."""
    principal, condition = {"Service": f"{service}.amazonaws.com"}, {"ArnEquals": {"aws:SourceArn": source}}
    return policy({"Principal": principal, "Action": action, "Resource": "*", "Condition": condition})


def policy(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", **each} for each in statements]})

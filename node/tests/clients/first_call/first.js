// The first call of a new user of the SDK for JavaScript: everything comes from the environment.

const { SQS } = require("@aws-sdk/client-sqs");

async function main() {
  const sqs = new SQS();
  const { QueueUrl } = await sqs.createQueue({ QueueName: "javascript" });
  await sqs.sendMessage({ QueueUrl, MessageBody: "from JavaScript" });
  const { Messages } = await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds: 5 });
  console.log(Messages[0].Body);
}

main();

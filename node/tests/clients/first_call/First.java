import software.amazon.awssdk.services.sqs.SqsClient;

/** The first call of a new user of the SDK for Java: everything comes from the environment. */
class First {
    public static void main(String[] arguments) {
        try (SqsClient sqs = SqsClient.create()) {
            String url = sqs.createQueue(queue -> queue.queueName("java")).queueUrl();
            sqs.sendMessage(message -> message.queueUrl(url).messageBody("from Java"));
            var received = sqs.receiveMessage(receive -> receive.queueUrl(url).waitTimeSeconds(5));
            System.out.println(received.messages().get(0).body());
        }
    }
}

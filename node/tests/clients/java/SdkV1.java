import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.client.builder.AwsClientBuilder.EndpointConfiguration;
import com.amazonaws.services.sqs.AmazonSQS;
import com.amazonaws.services.sqs.AmazonSQSAsyncClientBuilder;
import com.amazonaws.services.sqs.buffered.AmazonSQSBufferedAsyncClient;
import com.amazonaws.services.sqs.model.CreateQueueRequest;
import com.amazonaws.services.sqs.model.DeleteMessageRequest;
import com.amazonaws.services.sqs.model.Message;
import com.amazonaws.services.sqs.model.MessageAttributeValue;
import com.amazonaws.services.sqs.model.QueueDoesNotExistException;
import com.amazonaws.services.sqs.model.ReceiveMessageRequest;
import com.amazonaws.services.sqs.model.SendMessageRequest;
import com.amazonaws.services.sqs.model.SendMessageResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The SDK for Java 1. It compares the MD5 of bodies and attributes itself. */
final class SdkV1 {

    private static final int MESSAGES = 50;

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        attributesArrive(nodes);
        aBufferMakesBatches(nodes);
        System.out.println("SDK for Java 1 is served");
        // The buffer's threads may still wait for messages.
        System.exit(0);
    }

    private static AmazonSQSAsyncClientBuilder builder(Nodes nodes, int node) {
        return AmazonSQSAsyncClientBuilder.standard()
            .withEndpointConfiguration(new EndpointConfiguration(nodes.endpoint(node), "us-east-1"))
            .withCredentials(
                new AWSStaticCredentialsProvider(new BasicAWSCredentials("test", "test"))
            );
    }

    private static void attributesArrive(Nodes nodes) {
        AmazonSQS sends = builder(nodes, 0).build();
        AmazonSQS receives = builder(nodes, 1).build();
        String url = sends.createQueue(new CreateQueueRequest(Nodes.name("v1"))).getQueueUrl();
        var attributes = Map.of(
            "text",
            new MessageAttributeValue()
                .withDataType("String")
                .withStringValue("Grüße, 世界 🦀 <&>"),
            "number",
            new MessageAttributeValue().withDataType("Number.int").withStringValue("12"),
            "bytes",
            new MessageAttributeValue()
                .withDataType("Binary")
                .withBinaryValue(ByteBuffer.wrap(new byte[] { 0, -1, 127 }))
        );
        String body = "Grüße\r\n🦀 <&>";
        sends.sendMessage(new SendMessageRequest(url, body).withMessageAttributes(attributes));
        var request = new ReceiveMessageRequest(url)
            .withWaitTimeSeconds(20)
            .withMessageAttributeNames("All");
        Message message = receives.receiveMessage(request).getMessages().get(0);
        Nodes.equal(message.getBody(), body, "body");
        Nodes.equal(message.getMessageAttributes(), attributes, "attributes");
        receives.deleteMessage(url, message.getReceiptHandle());
        sends.deleteQueue(url);
        Nodes.rejected(QueueDoesNotExistException.class, () -> receives.receiveMessage(url));
    }

    private static void aBufferMakesBatches(Nodes nodes) throws Exception {
        String queue = nodes.queue("buffered", false, 60);
        var sends = new AmazonSQSBufferedAsyncClient(builder(nodes, 0).build());
        var receives = new AmazonSQSBufferedAsyncClient(builder(nodes, 2).build());
        String url = sends.getQueueUrl(queue).getQueueUrl();
        List<Future<SendMessageResult>> results = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            results.add(sends.sendMessageAsync(new SendMessageRequest(url, "m" + i)));
        }
        Set<String> sent = new HashSet<>();
        for (var result : results) {
            sent.add(result.get(Nodes.LIMIT.toSeconds(), TimeUnit.SECONDS).getMessageId());
        }
        Nodes.equal(sent.size(), MESSAGES, "messages sent");
        Set<String> received = new HashSet<>();
        long deadline = System.nanoTime() + Nodes.LIMIT.toNanos();
        while (received.size() < MESSAGES) {
            Nodes.check(System.nanoTime() < deadline, received.size() + " messages came");
            for (Message message : receives
                .receiveMessage(new ReceiveMessageRequest(url))
                .getMessages()) {
                Nodes.check(received.add(message.getMessageId()), "a message came twice");
                receives.deleteMessageAsync(
                    new DeleteMessageRequest(url, message.getReceiptHandle())
                );
            }
        }
        Nodes.equal(received, sent, "messages received");
        nodes.awaitEmpty(queue);
    }
}

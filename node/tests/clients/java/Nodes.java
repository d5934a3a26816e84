import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** The nodes of the cluster under test, and what all checks need. */
final class Nodes {

    static final Duration LIMIT = Duration.ofSeconds(30);
    private final String[] endpoints;

    Nodes(String[] endpoints) {
        this.endpoints = endpoints;
    }

    /** A node's URL; any number will do, also if there are fewer nodes. */
    String endpoint(int node) {
        return endpoints[node % endpoints.length];
    }

    /** Makes a client of this node. */
    <B extends AwsClientBuilder<B, C>, C> C client(int node, B builder) {
        var credentials = StaticCredentialsProvider.create(
            AwsBasicCredentials.create("test", "test")
        );
        return builder
            .endpointOverride(URI.create(endpoint(node)))
            .region(Region.US_EAST_1)
            .credentialsProvider(credentials)
            .build();
    }

    SqsClient client(int node) {
        return client(node, SqsClient.builder());
    }

    /** The name of a new queue with this visibility timeout. */
    String queue(String stem, boolean fifo, int timeoutSeconds) {
        String name = name(stem) + (fifo ? ".fifo" : "");
        Map<QueueAttributeName, String> attributes = new HashMap<>();
        attributes.put(QueueAttributeName.VISIBILITY_TIMEOUT, String.valueOf(timeoutSeconds));
        if (fifo) {
            attributes.put(QueueAttributeName.FIFO_QUEUE, "true");
        }
        try (SqsClient sqs = client(0)) {
            sqs.createQueue(request -> request.queueName(name).attributes(attributes));
        }
        return name;
    }

    /** A name that nobody else uses. */
    static String name(String stem) {
        return "java-" + stem + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** How many messages a queue has: visible, in flight and delayed. */
    int left(String queue) {
        var names = new QueueAttributeName[] {
            QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
            QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE,
            QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED,
        };
        try (SqsClient sqs = client(0)) {
            String url = sqs.getQueueUrl(request -> request.queueName(queue)).queueUrl();
            var found = sqs.getQueueAttributes(request ->
                request.queueUrl(url).attributeNames(names)
            );
            return found.attributes().values().stream().mapToInt(Integer::parseInt).sum();
        }
    }

    /** Waits until a queue is empty: many clients delete in the background. */
    void awaitEmpty(String queue) throws InterruptedException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        for (int left = left(queue); left > 0; left = left(queue)) {
            check(System.nanoTime() < deadline, left + " messages are left in " + queue);
            Thread.sleep(100);
        }
    }

    static void equal(Object found, Object expected, String what) {
        check(Objects.equals(found, expected), what + ": " + found + ", not " + expected);
    }

    static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    /** Demands that this fails in this way. */
    static void rejected(Class<? extends Exception> how, Supplier<?> call) {
        Object reply;
        try {
            reply = call.get();
        } catch (RuntimeException failure) {
            check(how.isInstance(failure), failure + ", not " + how);
            return;
        }
        throw new AssertionError("accepted, where " + how + " was due: " + reply);
    }
}

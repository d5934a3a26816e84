import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.batchmanager.SqsAsyncBatchManager;
import software.amazon.awssdk.services.sqs.model.DeleteMessageResponse;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageResponse;

/** The SDK for Java 2: its asynchronous client, and the manager that makes batches of single calls. */
final class SdkV2 {

    private static final int MESSAGES = 100;

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        String queue = nodes.queue("managed", false, 60);
        try (
            var sends = nodes.client(0, SqsAsyncClient.builder());
            var receives = nodes.client(1, SqsAsyncClient.builder())
        ) {
            String url = get(sends.getQueueUrl(request -> request.queueName(queue))).queueUrl();
            aCancelledPollTakesNothing(url, sends, receives);
            singleCallsBecomeBatches(url, sends, receives);
        }
        nodes.awaitEmpty(queue);
        System.out.println("SDK for Java 2 is served");
    }

    private static void aCancelledPollTakesNothing(
        String url,
        SqsAsyncClient sends,
        SqsAsyncClient receives
    ) throws Exception {
        var poll = receives.receiveMessage(request -> request.queueUrl(url).waitTimeSeconds(20));
        Thread.sleep(1000);
        Nodes.check(!poll.isDone(), "a poll of an empty queue ended early");
        poll.cancel(true);
        get(sends.sendMessage(request -> request.queueUrl(url).messageBody("after the poll")));
        var messages = get(
            receives.receiveMessage(request -> request.queueUrl(url).waitTimeSeconds(20))
        ).messages();
        Nodes.equal(messages.size(), 1, "messages");
        get(
            receives.deleteMessage(r ->
                r.queueUrl(url).receiptHandle(messages.get(0).receiptHandle())
            )
        );
    }

    private static void singleCallsBecomeBatches(
        String url,
        SqsAsyncClient sends,
        SqsAsyncClient receives
    ) throws Exception {
        try (
            SqsAsyncBatchManager out = sends.batchManager();
            SqsAsyncBatchManager in = receives.batchManager()
        ) {
            List<CompletableFuture<SendMessageResponse>> results = new ArrayList<>();
            for (int i = 0; i < MESSAGES; i++) {
                String body = "m" + i;
                results.add(out.sendMessage(request -> request.queueUrl(url).messageBody(body)));
            }
            Set<String> sent = new HashSet<>();
            for (var result : results) {
                sent.add(get(result).messageId());
            }
            Nodes.equal(sent.size(), MESSAGES, "messages sent");

            Set<String> received = new HashSet<>();
            List<CompletableFuture<DeleteMessageResponse>> deleted = new ArrayList<>();
            long deadline = System.nanoTime() + Nodes.LIMIT.toNanos();
            while (received.size() < MESSAGES) {
                Nodes.check(System.nanoTime() < deadline, received.size() + " messages came");
                for (Message message : get(
                    in.receiveMessage(request -> request.queueUrl(url))
                ).messages()) {
                    Nodes.check(received.add(message.messageId()), "a message came twice");
                    deleted.add(
                        in.deleteMessage(r ->
                            r.queueUrl(url).receiptHandle(message.receiptHandle())
                        )
                    );
                }
            }
            Nodes.equal(received, sent, "messages received");
            for (var result : deleted) {
                get(result);
            }
        }
    }

    private static <T> T get(CompletableFuture<T> result) throws Exception {
        return result.get(Nodes.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}

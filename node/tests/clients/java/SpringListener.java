import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.annotation.SqsListenerAcknowledgementMode;
import io.awspring.cloud.sqs.listener.Visibility;
import io.awspring.cloud.sqs.listener.acknowledgement.Acknowledgement;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.messaging.handler.annotation.Header;

/** Spring Cloud AWS: a template sends, and listeners receive, acknowledge and fail. */
@EnableAutoConfiguration
public class SpringListener {

    /** What came, in the order of its coming. */
    private static final BlockingQueue<String> RECEIVED = new LinkedBlockingQueue<>();

    @SqsListener(queueNames = "${queue.plain}", pollTimeoutSeconds = "2")
    public void acknowledgedWhenDone(String body, @Header("colour") String colour) {
        RECEIVED.add(colour + " " + body);
    }

    /** Only the first delivery gets a short timeout, so a slow machine causes no third one. */
    @SqsListener(
        queueNames = "${queue.manual}",
        pollTimeoutSeconds = "2",
        messageVisibilitySeconds = "600",
        acknowledgementMode = SqsListenerAcknowledgementMode.MANUAL
    )
    public void acknowledgedByHand(
        String body,
        Acknowledgement acknowledgement,
        Visibility visibility,
        @Header("Sqs_Msa_ApproximateReceiveCount") String count
    ) {
        RECEIVED.add(body + " " + count);
        if (count.equals("1")) {
            visibility.changeTo(1);
        } else {
            acknowledgement.acknowledge();
        }
    }

    @SqsListener(queueNames = "${queue.batch}", pollTimeoutSeconds = "2")
    public void inBatches(List<String> bodies) {
        RECEIVED.addAll(bodies);
    }

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        // The application makes its queues itself when it starts.
        String plain = Nodes.name("plain");
        String manual = Nodes.name("manual");
        String batch = Nodes.name("batch") + ".fifo";
        var application = new SpringApplication(SpringListener.class);
        Map<String, Object> settings = new HashMap<>(
            Map.of(
                "spring.cloud.aws.endpoint",
                nodes.endpoint(1),
                "spring.cloud.aws.region.static",
                "us-east-1",
                "spring.cloud.aws.credentials.access-key",
                "test",
                "spring.cloud.aws.credentials.secret-key",
                "test"
            )
        );
        settings.putAll(Map.of("queue.plain", plain, "queue.manual", manual, "queue.batch", batch));
        settings.put("spring.main.banner-mode", "off");
        application.setDefaultProperties(settings);
        try (var context = application.run()) {
            var template = context.getBean(SqsTemplate.class);
            template.send(to ->
                to.queue(plain).payload("Grüße, 世界 🦀 <&>").header("colour", "blue")
            );
            expect(List.of("blue Grüße, 世界 🦀 <&>"));
            template.send(manual, "by hand");
            expect(List.of("by hand 1", "by hand 2"));
            var bodies = new ArrayList<String>();
            for (int i = 0; i < 20; i++) {
                String body = "m" + i;
                bodies.add(body);
                template.send(to ->
                    to.queue(batch).payload(body).messageGroupId("one").messageDeduplicationId(body)
                );
            }
            expect(bodies);
            for (String queue : List.of(plain, manual, batch)) {
                nodes.awaitEmpty(queue);
            }
            Nodes.equal(List.copyOf(RECEIVED), List.of(), "what came twice");
        }
        System.out.println("Spring Cloud AWS is served");
    }

    private static void expect(List<String> texts) throws InterruptedException {
        for (String text : texts) {
            Nodes.equal(
                RECEIVED.poll(Nodes.LIMIT.toSeconds(), TimeUnit.SECONDS),
                text,
                "next message"
            );
        }
    }
}

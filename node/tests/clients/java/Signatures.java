import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.messagemanager.sns.SnsMessageManager;
import software.amazon.awssdk.messagemanager.sns.model.SnsMessage;
import software.amazon.awssdk.messagemanager.sns.model.SnsNotification;
import software.amazon.awssdk.messagemanager.sns.model.SnsSubscriptionConfirmation;
import software.amazon.awssdk.messagemanager.sns.model.SnsUnsubscribeConfirmation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Receivers in Java check what topics send them with the SDK's sns-message-manager.
 *
 * <p>It takes certificates from {@code https://sns.us-east-1.amazonaws.com} only. So the nodes must
 * have been started with that as their {@code --public-url}, and {@link SigningCertificates} is the
 * manager's HTTP client.
 */
final class Signatures {

    private static final List<String> SIGNED = List.of(
        "Message",
        "MessageId",
        "Subject",
        "SubscribeURL",
        "Token",
        "TopicArn"
    );

    private final BlockingQueue<String> posts = new LinkedBlockingQueue<>();
    private final Nodes nodes;
    private final SnsClient sns;
    private final SnsMessageManager manager;

    private Signatures(Nodes nodes, SnsClient sns, SnsMessageManager manager) {
        this.nodes = nodes;
        this.sns = sns;
        this.manager = manager;
    }

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        var certificates = new SigningCertificates(nodes.endpoint(1));
        var manager = SnsMessageManager.builder().region(Region.US_EAST_1).httpClient(certificates);
        try (var sns = nodes.client(0, SnsClient.builder()); var built = manager.build()) {
            new Signatures(nodes, sns, built).checkAll();
        }
        System.out.println("sns-message-manager takes our messages for authentic");
    }

    private void checkAll() throws Exception {
        var local = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer server = HttpServer.create(local, 0);
        server.createContext("/", exchange -> {
            posts.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            for (String version : List.of("1", "2")) {
                check(version, "http://127.0.0.1:" + server.getAddress().getPort() + "/" + version);
            }
        } finally {
            server.stop(0);
        }
    }

    /** All that an endpoint gets in its life, with signatures of this version. */
    private void check(String version, String endpoint) throws Exception {
        var attributes = Map.of("SignatureVersion", version);
        String name = Nodes.name("signed");
        String topic = sns.createTopic(r -> r.name(name).attributes(attributes)).topicArn();
        sns.subscribe(r -> r.topicArn(topic).protocol("http").endpoint(endpoint));
        var asked = next(SnsSubscriptionConfirmation.class, version);
        sns.confirmSubscription(r -> r.topicArn(topic).token(asked.token()));

        String text = "\"two\"\r\n<lines> 🚚";
        sns.publish(r -> r.topicArn(topic).message(text));
        Nodes.equal(next(SnsNotification.class, version).message(), text, "message");
        sns.publish(r -> r.topicArn(topic).message(text).subject("Grüße"));
        var notification = next(SnsNotification.class, version);
        Nodes.equal(notification.subject(), "Grüße", "subject");

        visit(notification.unsubscribeUrl());
        next(SnsUnsubscribeConfirmation.class, version);
        sns.deleteTopic(r -> r.topicArn(topic));
    }

    /** The next message, which the manager must take as it came, and in no other form. */
    private <M extends SnsMessage> M next(Class<M> type, String version) throws Exception {
        String text = posts.poll(Nodes.LIMIT.toSeconds(), TimeUnit.SECONDS);
        Nodes.check(text != null, "no " + type + " came");
        SnsMessage message = manager.parseMessage(text);
        Nodes.equal(message.signatureVersion().toString(), version, "version");
        for (String member : SIGNED) {
            if (text.contains("\"" + member + "\"")) {
                String changed = text.replaceFirst("\"" + member + "\" : \"", "$0x");
                Nodes.rejected(SdkClientException.class, () -> manager.parseMessage(changed));
            }
        }
        return type.cast(message);
    }

    /** Visits a link of a message, as anybody can. */
    private void visit(URI link) throws IOException {
        URI there = URI.create(nodes.endpoint(2) + link.getRawPath() + "?" + link.getRawQuery());
        var connection = (HttpURLConnection) there.toURL().openConnection();
        Nodes.equal(connection.getResponseCode(), 200, "status of " + there);
    }
}

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.aws2.sqs.Sqs2Constants;
import org.apache.camel.impl.DefaultCamelContext;

/** Apache Camel: a route takes messages from one queue, fails once, and puts them into another. */
final class CamelRoutes {

    private static final int MESSAGES = 20;

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        String in = nodes.queue("camel-in", false, 2);
        // The route makes this one.
        String out = Nodes.name("camel-out");
        Set<String> failed = new HashSet<>();
        BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
        try (var camel = new DefaultCamelContext()) {
            camel.getRegistry().bind("first", nodes.client(0));
            camel.getRegistry().bind("second", nodes.client(1));
            camel.addRoutes(
                new RouteBuilder() {
                    @Override
                    public void configure() {
                        from(at("second", in))
                            .process(exchange -> {
                                String body = exchange.getMessage().getBody(String.class);
                                // A route that fails leaves its message in the queue.
                                if (body.equals("m7") && failed.add(body)) {
                                    throw new IllegalStateException("as expected");
                                }
                                Object colour = exchange.getMessage().getHeader("colour");
                                exchange.getMessage().setBody(body + " " + colour);
                            })
                            .to(at("first", out));
                        from(at("second", out)).process(exchange ->
                            arrived.add(exchange.getMessage().getBody(String.class))
                        );
                    }
                }
            );
            camel.start();
            try (var producer = camel.createProducerTemplate()) {
                for (int i = 0; i < MESSAGES; i++) {
                    var reply = producer.request(at("first", in), blue("m" + i));
                    Nodes.check(reply.getException() == null, "rejected: " + reply.getException());
                    Nodes.check(
                        reply.getMessage().getHeader(Sqs2Constants.MESSAGE_ID) != null,
                        "no message id"
                    );
                }
            }
            Set<String> expected = new HashSet<>();
            Set<String> found = new HashSet<>();
            for (int i = 0; i < MESSAGES; i++) {
                expected.add("m" + i + " blue");
                found.add(arrived.poll(Nodes.LIMIT.toSeconds(), TimeUnit.SECONDS));
            }
            Nodes.equal(found, expected, "messages at the end of the route");
            nodes.awaitEmpty(in);
            nodes.awaitEmpty(out);
            Nodes.equal(Set.copyOf(arrived), Set.of(), "what came twice");
            Nodes.equal(failed, Set.of("m7"), "failures");
        }
        System.out.println("Camel is served");
    }

    /** Camel's address of a queue, by this client. */
    private static String at(String client, String queue) {
        String options = "messageAttributeNames=All&autoCreateQueue=true&amazonSQSClient=#" + client;
        return "aws2-sqs://" + queue + "?" + options;
    }

    private static Processor blue(String text) {
        return exchange -> {
            exchange.getMessage().setBody(text);
            exchange.getMessage().setHeaders(new HashMap<>(Map.of("colour", "blue")));
        };
    }
}

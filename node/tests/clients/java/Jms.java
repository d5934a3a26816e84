import com.amazon.sqs.javamessaging.ProviderConfiguration;
import com.amazon.sqs.javamessaging.SQSConnection;
import com.amazon.sqs.javamessaging.SQSConnectionFactory;
import com.amazon.sqs.javamessaging.SQSMessagingClientConstants;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;

/** JMS over SQS: one connection sends at one node, another receives at another. */
final class Jms {

    private static final long LIMIT_MS = Nodes.LIMIT.toMillis();

    public static void main(String[] endpoints) throws Exception {
        var nodes = new Nodes(endpoints);
        try (var sends = connect(nodes, 0); var receives = connect(nodes, 1)) {
            allTypesArrive(nodes, sends, receives);
            anAcknowledgementCoversWhatCameBefore(nodes, sends, receives);
            groupsKeepTheirOrder(nodes, sends, receives);
        }
        System.out.println("JMS is served");
    }

    private static SQSConnection connect(Nodes nodes, int node) throws JMSException {
        // With messages fetched ahead, a session that closes waits up to 20 seconds for its poll.
        var settings = new ProviderConfiguration().withNumberOfMessagesToPrefetch(0);
        var connection = new SQSConnectionFactory(settings, nodes.client(node)).createConnection();
        connection.start();
        return connection;
    }

    private static void allTypesArrive(Nodes nodes, SQSConnection sends, SQSConnection receives)
        throws Exception {
        String queue = nodes.queue("types", false, 60);
        Session out = sends.createSession(false, Session.AUTO_ACKNOWLEDGE);
        TextMessage text = out.createTextMessage("Grüße, 世界 🦀 <&>\r\n");
        text.setIntProperty("size", 12);
        text.setBooleanProperty("urgent", true);
        BytesMessage bytes = out.createBytesMessage();
        bytes.writeBytes(new byte[] { 0, -1, 127 });
        var object = out.createObjectMessage(new ArrayList<>(List.of("one", 2)));
        Session in = receives.createSession(false, Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = in.createConsumer(in.createQueue(queue));
        var producer = out.createProducer(out.createQueue(queue));

        producer.send(text);
        TextMessage gotText = (TextMessage) next(consumer);
        Nodes.equal(gotText.getText(), text.getText(), "text");
        Nodes.equal(gotText.getJMSMessageID(), text.getJMSMessageID(), "message id");
        Nodes.equal(gotText.getIntProperty("size"), 12, "number");
        Nodes.equal(gotText.getBooleanProperty("urgent"), true, "boolean");
        producer.send(bytes);
        BytesMessage gotBytes = (BytesMessage) next(consumer);
        Nodes.equal(gotBytes.getBodyLength(), 3L, "length");
        Nodes.equal(
            List.of(gotBytes.readByte(), gotBytes.readByte(), gotBytes.readByte()),
            List.of((byte) 0, (byte) -1, (byte) 127),
            "bytes"
        );
        producer.send(object);
        Nodes.equal(((ObjectMessage) next(consumer)).getObject(), List.of("one", 2), "object");
        in.close();
        nodes.awaitEmpty(queue);
    }

    private static void anAcknowledgementCoversWhatCameBefore(
        Nodes nodes,
        SQSConnection sends,
        SQSConnection receives
    ) throws Exception {
        // So long that only what the session gives back can come again.
        String queue = nodes.queue("acknowledge", false, 600);
        Session out = sends.createSession(false, Session.AUTO_ACKNOWLEDGE);
        var producer = out.createProducer(out.createQueue(queue));
        for (String body : List.of("a", "b", "c")) {
            producer.send(out.createTextMessage(body));
        }
        Session in = receives.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = in.createConsumer(in.createQueue(queue));
        next(consumer);
        next(consumer).acknowledge();
        Message unacknowledged = next(consumer);
        Nodes.equal(nodes.left(queue), 1, "messages left");
        in.close();

        Session again = sends.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        Message redelivered = next(again.createConsumer(again.createQueue(queue)));
        Nodes.equal(
            redelivered.getJMSMessageID(),
            unacknowledged.getJMSMessageID(),
            "message given back"
        );
        Nodes.equal(redelivered.getJMSRedelivered(), true, "redelivery");
        redelivered.acknowledge();
        Nodes.equal(nodes.left(queue), 0, "messages left");
    }

    private static void groupsKeepTheirOrder(
        Nodes nodes,
        SQSConnection sends,
        SQSConnection receives
    ) throws Exception {
        String queue = nodes.queue("order", true, 60);
        Session out = sends.createSession(false, Session.AUTO_ACKNOWLEDGE);
        var producer = out.createProducer(out.createQueue(queue));
        for (int i = 0; i < 20; i++) {
            TextMessage message = out.createTextMessage(String.valueOf(i / 2));
            message.setStringProperty("JMSXGroupID", i % 2 == 0 ? "even" : "odd");
            message.setStringProperty(
                SQSMessagingClientConstants.JMS_SQS_DEDUPLICATION_ID,
                "m" + i
            );
            producer.send(message);
            // A second one with this deduplication id is not delivered.
            producer.send(message);
        }
        Session in = receives.createSession(false, Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = in.createConsumer(in.createQueue(queue));
        var even = new ArrayList<String>();
        var odd = new ArrayList<String>();
        for (int i = 0; i < 20; i++) {
            TextMessage message = (TextMessage) next(consumer);
            ("even".equals(message.getStringProperty("JMSXGroupID")) ? even : odd).add(
                message.getText()
            );
        }
        var order = List.of("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
        Nodes.equal(List.of(even, odd), List.of(order, order), "order of the groups");
        in.close();
        nodes.awaitEmpty(queue);
    }

    private static Message next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(LIMIT_MS);
        Nodes.check(message != null, "no message came");
        return message;
    }
}

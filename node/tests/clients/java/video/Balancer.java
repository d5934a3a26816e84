import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP load balancer that sends new connections to one node, and can lose responses. */
final class Balancer {
    /** The number of PERSISTED acknowledgements that were lost. */
    final AtomicInteger lost = new AtomicInteger();
    volatile int node;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> upstreams = new CopyOnWriteArrayList<>();
    private volatile List<Socket> muted = List.of();

    Balancer(String[] endpoints) throws IOException {
        Failover.background(() -> {
            while (true) {
                Socket client = listener.accept();
                URI target = URI.create(endpoints[node]);
                Socket upstream = new Socket(target.getHost(), target.getPort());
                upstreams.add(upstream);
                Failover.background(() -> copy(client, upstream));
                Failover.background(() -> copy(upstream, client));
            }
        });
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** From now on, the responses on the open connections are lost. */
    void mute() {
        muted = List.copyOf(upstreams);
    }

    void disconnect() throws IOException {
        for (Socket upstream : upstreams) {
            upstream.close();
        }
    }

    private Void copy(Socket from, Socket to) {
        byte[] buffer = new byte[65536];
        try (from; to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                if (!muted.contains(from)) {
                    to.getOutputStream().write(buffer, 0, count);
                } else if (new String(buffer, 0, count, StandardCharsets.UTF_8).contains("PERS")) {
                    lost.incrementAndGet();
                }
            }
        } catch (IOException broken) {
            // The other side sees its connection closed.
        }
        return null;
    }
}

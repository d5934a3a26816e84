package millrace.flink;

import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.node.ObjectNode;
import org.slf4j.LoggerFactory;

/** A thread-safe client of one service. It stays with one node until a call fails there. */
final class Client {
    static final ObjectMapper JSON = new ObjectMapper();

    /** A node waits up to 10 seconds for a leader before it answers. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Set<String> THROTTLED = Set.of("ProvisionedThroughputExceededException",
        "LimitExceededException", "ThrottlingException", "KMSThrottlingException",
        "RequestThrottled");
    private static final HttpClient HTTP = HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(3)).build();

    /** Commas separate the endpoints. A null member is read from the task's environment. */
    record Settings(String endpoints, String region) implements Serializable {}

    /** A service's name in signatures, its version of AWS JSON, and the prefix of its targets. */
    record Service(String name, String json, String target) {
        static final Service KINESIS = new Service("kinesis", "1.1", "Kinesis_20131202");
        static final Service SQS = new Service("sqs", "1.0", "AmazonSQS");
    }

    /** An error that a retry does not cure. */
    static final class Rejected extends IOException {
        final String code;

        Rejected(String code, String message) {
            super(message);
            this.code = code;
        }
    }

    private final List<URI> endpoints;
    private final Service service;
    private final Signer signer;
    private volatile int current;

    Client(Settings settings, Service service) {
        this.service = service;
        String urls = setting(settings.endpoints, "endpoints", "MILLRACE_ENDPOINTS");
        endpoints = Arrays.stream(urls.split(",")).map(Client::endpoint).toList();
        signer = new Signer(setting(settings.region, "region", "AWS_REGION"), service.name);
        current = ThreadLocalRandom.current().nextInt(endpoints.size());
    }

    static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /** An input that names a stream. */
    static ObjectNode stream(String nameOrArn) {
        return object().put(nameOrArn.startsWith("arn:") ? "StreamARN" : "StreamName", nameOrArn);
    }

    JsonNode call(String operation, ObjectNode input) throws IOException, InterruptedException {
        return call(operation, JSON.writeValueAsBytes(input), Map.of());
    }

    /** Retries network errors, server errors and throttling. Header names are in lower case. */
    JsonNode call(String operation, byte[] body, Map<String, String> headers)
            throws IOException, InterruptedException {
        for (Backoff backoff = new Backoff(); ; ) {
            int node = current;
            try {
                return attempt(endpoints.get(node), operation, body, new TreeMap<>(headers));
            } catch (Rejected rejected) {
                throw rejected;
            } catch (IOException failure) {
                current = (node + 1) % endpoints.size();
                backoff.pause(operation + " at " + endpoints.get(node) + ": " + failure);
            }
        }
    }

    private JsonNode attempt(URI node, String operation, byte[] body,
            TreeMap<String, String> headers) throws IOException, InterruptedException {
        headers.put("content-type", "application/x-amz-json-" + service.json);
        headers.put("x-amz-target", service.target + "." + operation);
        signer.sign(node, headers, body);
        var request = HttpRequest.newBuilder(node);
        headers.forEach(request::header);
        var response = send(request.POST(HttpRequest.BodyPublishers.ofByteArray(body)));
        JsonNode reply = JSON.readTree(response.body());
        int status = response.statusCode();
        if (status == 200 && reply.isObject()) {
            return reply;
        }
        String code = reply.path("__type").asText().replaceFirst(".*#", "");
        String reason = reply.path("message").asText(reply.path("Message").asText());
        String message = "%s failed with %d %s: %s".formatted(operation, status, code, reason);
        boolean isTransient = status >= 500 || code.isEmpty() || THROTTLED.contains(code);
        if (isTransient || code.startsWith("ExpiredToken") && signer.discardCredentials()) {
            throw new IOException(message);
        }
        throw new Rejected(code, message);
    }

    /** Unlike the timeout of an HttpRequest, this one also covers the response's body. */
    static HttpResponse<byte[]> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        var response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        } catch (TimeoutException timeout) {
            throw new IOException("no response in " + TIMEOUT.toSeconds() + " seconds");
        } finally {
            response.cancel(true);
        }
    }

    private static String setting(String given, String option, String variable) {
        String value = given != null ? given : System.getenv(variable);
        if (value == null || value.isBlank()) {
            throw new IllegalArgumentException("set the option '" + option + "' or " + variable);
        }
        return value;
    }

    private static URI endpoint(String url) {
        if (!url.strip().matches("https?://[^/]+/?")) {
            throw new IllegalArgumentException("an endpoint must be http(s)://HOST:PORT: " + url);
        }
        return URI.create(url.strip()).resolve("/");
    }

    /** Exponential back-off with jitter. */
    static final class Backoff {
        private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(10);
        private static final long PAUSE_MS_MAX = 2_000;
        private static final int FAILURES_PER_WARNING = 10;

        private final long begun = System.nanoTime();
        private long pauseMs = 50;
        private int failures;

        /** Waits before the next attempt, or throws if attempts have failed for too long. */
        void pause(String failure) throws IOException, InterruptedException {
            if (System.nanoTime() - begun > RETRY_TIMEOUT.toNanos()) {
                throw new IOException("gave up after " + failures + " retries: " + failure);
            }
            if (++failures % FAILURES_PER_WARNING == 0) {
                LoggerFactory.getLogger(Client.class).warn("still retrying {}", failure);
            }
            Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs));
            pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX);
        }
    }
}

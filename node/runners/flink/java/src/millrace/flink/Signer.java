package millrace.flink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.SortedMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests with AWS Signature Version 4 and the environment's credentials. */
final class Signer {
    private static final String PROVIDER = System.getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI");
    /** Providers renew credentials several minutes before they expire. */
    private static final Duration REFRESH = Duration.ofMinutes(1);
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final HexFormat HEX = HexFormat.of();

    private record Credentials(String id, String secret, String token, Instant refreshAt) {}

    private final String region;
    private final String service;
    private volatile Credentials cached;

    Signer(String region, String service) {
        this.region = region;
        this.service = service;
    }

    /** Adds the signature of a POST to `headers`. It covers all of them. */
    void sign(URI node, SortedMap<String, String> headers, byte[] body)
            throws IOException, InterruptedException {
        Credentials credentials = cached;
        if (credentials == null || Instant.now().isAfter(credentials.refreshAt)) {
            cached = credentials = PROVIDER == null ? staticCredentials() : fetchCredentials();
        }
        String time = TIME.format(Instant.now());
        headers.put("x-amz-date", time);
        if (credentials.token != null && !credentials.token.isEmpty()) {
            headers.put("x-amz-security-token", credentials.token);
        }
        // The HTTP client writes this header itself, and omits a default port.
        String defaultPort = node.getScheme().equals("https") ? ":443$" : ":80$";
        headers.put("host", node.getAuthority().replaceFirst(defaultPort, ""));
        String names = String.join(";", headers.keySet());
        var canonical = new StringBuilder("POST\n/\n\n");
        headers.forEach((name, value) -> canonical.append(name + ":" + value + "\n"));
        headers.remove("host");
        String scope = time.substring(0, 8) + "/" + region + "/" + service + "/aws4_request";
        try {
            var digest = sha256((canonical + "\n" + names + "\n" + sha256(body)).getBytes(UTF_8));
            byte[] key = ("AWS4" + credentials.secret).getBytes(UTF_8);
            for (String part : scope.split("/")) {
                key = hmac(key, part);
            }
            var signature = hmac(key, String.join("\n", "AWS4-HMAC-SHA256", time, scope, digest));
            headers.put("authorization", "AWS4-HMAC-SHA256 Credential=" + credentials.id + "/"
                + scope + ", SignedHeaders=" + names + ", Signature=" + HEX.formatHex(signature));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks SHA-256", missing);
        }
    }

    /** Returns whether the next request may get other credentials. */
    boolean discardCredentials() {
        cached = null;
        return PROVIDER != null;
    }

    private static Credentials staticCredentials() {
        String id = System.getenv("AWS_ACCESS_KEY_ID");
        String secret = System.getenv("AWS_SECRET_ACCESS_KEY");
        if (id == null || secret == null) {
            throw new IllegalStateException("set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        }
        return new Credentials(id, secret, System.getenv("AWS_SESSION_TOKEN"), Instant.MAX);
    }

    private static Credentials fetchCredentials() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(PROVIDER));
        String token = System.getenv("AWS_CONTAINER_AUTHORIZATION_TOKEN");
        if (token != null) {
            request.header("authorization", token);
        }
        var response = Client.send(request);
        if (response.statusCode() != 200) {
            throw new IOException("the credential provider answered " + response.statusCode());
        }
        var reply = Client.JSON.readTree(response.body());
        return new Credentials(reply.path("AccessKeyId").asText(),
            reply.path("SecretAccessKey").asText(), reply.path("Token").textValue(),
            Instant.now().plus(REFRESH));
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }
}

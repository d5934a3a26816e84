import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * An HTTP client that fetches certificates from a node, whatever the host.
 */
final class SigningCertificates implements SdkHttpClient {

    private final String node;

    SigningCertificates(String node) {
        this.node = node;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        URI there = URI.create(node + request.httpRequest().encodedPath());
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                byte[] pem = fetch(there);
                return HttpExecuteResponse.builder()
                    .response(SdkHttpResponse.builder().statusCode(200).build())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream(pem)))
                    .build();
            }

            @Override
            public void abort() {}
        };
    }

    @Override
    public void close() {}

    private static byte[] fetch(URI there) throws IOException {
        try (InputStream in = there.toURL().openStream()) {
            return in.readAllBytes();
        }
    }
}

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.SQSEvent;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.lambda.powertools.metrics.MetricsFactory;

/** Copies each message of a queue to a bucket. The SDK and Powertools come from a layer. */
public class App implements RequestHandler<SQSEvent, Long> {
    private final S3Client s3 = S3Client.create();

    @Override
    public Long handleRequest(SQSEvent event, Context context) {
        var metrics = MetricsFactory.getMetricsInstance();
        for (var record : event.getRecords()) {
            s3.putObject(
                    request -> request.bucket(System.getenv("BUCKET")).key(record.getMessageId()),
                    RequestBody.fromString(record.getBody()));
            metrics.addMetric("Copied", 1);
        }
        metrics.flush();
        context.getLogger().log("one\nevent");
        return Runtime.getRuntime().maxMemory() >> 20;
    }
}

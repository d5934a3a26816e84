package millrace.flink.launch;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/** Leads AWS's addresses to the runner's gateway. {@link Agent} makes the JDK call this class. */
public final class Addresses {
    private static final Pattern AWS = Pattern.compile(
            "(?i)(.*\\.)?(amazonaws\\.(com|com\\.cn|eu)|amazonwebservices\\.(com\\.cn|eu)"
                    + "|(api|on)\\.aws)\\.?");
    /** The metadata and credential services of EC2, ECS and EKS. */
    private static final Pattern METADATA =
            Pattern.compile("169\\.254\\.(169\\.254|170\\.23?)|fd00:ec2:.*");
    private static final String[] REACHABLE = System.getProperty("millrace.reachable").split(",");
    private static final int HTTP_PORT = Integer.getInteger("millrace.http");
    private static final int HTTPS_PORT = Integer.getInteger("millrace.https");

    private Addresses() {}

    /** Returns null if the system should resolve the name. */
    public static InetAddress[] resolve(String host) throws UnknownHostException {
        byte[] loopback = {127, 0, 0, 1};
        return isAws(host) ? new InetAddress[] {InetAddress.getByAddress(host, loopback)} : null;
    }

    /** Returns the port for a socket address. So the gateway needs no privileged port. */
    public static int port(InetAddress address, int port) {
        if (address == null) {
            return port;
        }
        if (METADATA.matcher(address.getHostAddress()).matches()) {
            throw new SecurityException("applications may not call AWS's metadata service");
        }
        // Unlike getHostName, toString asks no name server.
        if ((port == 80 || port == 443) && isAws(address.toString().split("/")[0])) {
            return port == 80 ? HTTP_PORT : HTTPS_PORT;
        }
        return port;
    }

    /** Native code has its own resolver, so only the operator can allow it. */
    public static void checkNative(String client) {
        if (!Boolean.getBoolean("millrace.native")) {
            throw new SecurityException(client + " is native code, and could reach the real AWS: "
                    + "use a Java client, or set its endpoint and start the runner with "
                    + "-D millrace.allow-native-clients=true");
        }
    }

    private static boolean isAws(String host) {
        for (String domain : REACHABLE) {
            if (!domain.isBlank() && ".".concat(host).endsWith(".".concat(domain.strip()))) {
                return false;
            }
        }
        return AWS.matcher(host).matches();
    }
}

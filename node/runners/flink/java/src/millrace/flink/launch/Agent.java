package millrace.flink.launch;

import static org.apache.flink.shaded.asm9.org.objectweb.asm.Opcodes.*;

import java.io.*;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyStore;
import java.security.ProtectionDomain;
import java.security.cert.CertificateFactory;
import org.apache.flink.shaded.asm9.org.objectweb.asm.*;

/** Keeps a JVM from reaching AWS by accident. It is not a sandbox. */
public final class Agent implements ClassFileTransformer {
    private static final String ADDRESSES = "millrace/flink/launch/Addresses";
    private static final String HOLDER = "java.net.InetSocketAddress$InetSocketAddressHolder";

    public static void premain(String certificates, Instrumentation jvm) {
        try {
            Class<?>[] classes = {InetAddress.class, Class.forName(HOLDER)};
            jvm.addTransformer(new Agent(), true);
            jvm.retransformClasses(classes);
            // The JVM ignores a transformer's failure, so check the effect.
            var probe = new InetSocketAddress("millrace-probe.amazonaws.com", 443);
            if (probe.getPort() == 443 || !probe.getAddress().isLoopbackAddress()) {
                throw new IllegalStateException(
                        "Java " + Runtime.version().feature() + " is not supported: use Java 17");
            }
            trust(certificates);
        } catch (Throwable error) {
            error.printStackTrace();
            System.exit(1);
        }
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> type, ProtectionDomain domain, byte[] bytes) {
        boolean isHolder = type != null && type.getName().equals(HOLDER);
        String client = name == null ? null : nativeClient(name);
        if (type != InetAddress.class && !isHolder && client == null) {
            return null;
        }
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(bytes).accept(new ClassVisitor(ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String method, String descriptor, String generic, String[] thrown) {
                var code = super.visitMethod(access, method, descriptor, generic, thrown);
                if (client != null && method.equals("<init>")) {
                    code.visitLdcInsn(client);
                    code.visitMethodInsn(
                            INVOKESTATIC, ADDRESSES, "checkNative", "(Ljava/lang/String;)V", false);
                } else if (isHolder && method.equals("<init>")) {
                    replacePort(code);
                } else if (method.equals("getAddressesFromNameService")) {
                    returnIfResolved(code);
                }
                return code;
            }
        }, 0);
        return writer.toByteArray();
    }

    /** Names the native client that needs this class to connect. Shading keeps a name's end. */
    private static String nativeClient(String name) {
        if (name.endsWith("/kinesis/producer/Daemon")) {
            return "the Kinesis Producer Library";
        }
        return name.endsWith("/crt/io/ClientBootstrap") ? "the SDK's CRT client" : null;
    }

    /** Emits {@code port = Addresses.port(address, port)}. */
    private static void replacePort(MethodVisitor code) {
        code.visitVarInsn(ALOAD, 2);
        code.visitVarInsn(ILOAD, 3);
        code.visitMethodInsn(INVOKESTATIC, ADDRESSES, "port", "(Ljava/net/InetAddress;I)I", false);
        code.visitVarInsn(ISTORE, 3);
    }

    /** Emits a return of {@code Addresses.resolve(host)}, unless that is null. */
    private static void returnIfResolved(MethodVisitor code) {
        String result = "[Ljava/net/InetAddress;";
        String descriptor = "(Ljava/lang/String;)".concat(result);
        var unresolved = new Label();
        code.visitVarInsn(ALOAD, 0);
        code.visitMethodInsn(INVOKESTATIC, ADDRESSES, "resolve", descriptor, false);
        code.visitInsn(DUP);
        code.visitJumpInsn(IFNULL, unresolved);
        code.visitInsn(ARETURN);
        code.visitLabel(unresolved);
        code.visitFrame(F_SAME1, 0, null, 1, new Object[] {result});
        code.visitInsn(POP);
    }

    /** Replaces the default trust store with a copy that also has these certificates. */
    private static void trust(String certificates) throws Exception {
        String property = "javax.net.ssl.trustStore";
        String standard = System.getProperty("java.home") + "/lib/security/cacerts";
        char[] password = System.getProperty(property + "Password", "changeit").toCharArray();
        var copy = new File("truststore");
        var store = KeyStore.getInstance("JKS");
        try (var original = new FileInputStream(System.getProperty(property, standard));
                var pem = new FileInputStream(certificates);
                var output = new FileOutputStream(copy)) {
            store.load(original, password);
            for (var added : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("millrace-" + store.size(), added);
            }
            store.store(output, password);
        }
        System.setProperty(property, copy.getAbsolutePath());
        System.setProperty(property + "Password", new String(password));
    }
}

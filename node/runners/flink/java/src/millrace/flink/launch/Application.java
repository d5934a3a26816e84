package millrace.flink.launch;

import java.io.File;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.flink.client.deployment.application.ApplicationClusterEntryPoint;
import org.apache.flink.client.program.PackagedProgram;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.plugin.PluginUtils;
import org.apache.flink.runtime.entrypoint.component.DispatcherResourceManagerComponentFactory;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.runtime.resourcemanager.StandaloneResourceManagerFactory;

/**
 * Runs a jar or a script in Flink's application mode: {@code single|job-manager FILE}.
 *
 * <p>The single process has the same dispatcher as a job manager. So a job sees no local
 * environment, and outlives its main method.
 */
public final class Application extends ApplicationClusterEntryPoint {
    private Application(Configuration configuration, PackagedProgram program) {
        super(configuration, program, StandaloneResourceManagerFactory.getInstance());
    }

    public static void main(String[] arguments) {
        try {
            Configuration configuration = GlobalConfiguration.loadConfiguration();
            FileSystem.initialize(
                    configuration, PluginUtils.createPluginManagerFromRootFolder(configuration));
            PackagedProgram program = load(configuration, arguments[1]);
            configureExecution(configuration, program);
            var application = new Application(configuration, program);
            if (arguments[0].equals("single")) {
                application.runWithTaskManager(configuration);
                Runtime.getRuntime().halt(1);
            } else {
                runClusterEntrypoint(application);
            }
        } catch (Throwable error) {
            fail(error);
        }
    }

    /** Skips the shutdown hooks, so that the cause is the last trace in the log. */
    static void fail(Throwable error) {
        LOG.error("The application failed", error);
        Runtime.getRuntime().halt(1);
    }

    private static PackagedProgram load(Configuration configuration, String file) throws Exception {
        var builder = PackagedProgram.newBuilder().setConfiguration(configuration);
        if (file.endsWith(".jar")) {
            try (var jar = builder.setJarFile(new File(file)).build()) {
                builder.setArguments(jar.getMainClassName());
            }
        } else {
            builder.setArguments("millrace.flink.SqlRunner", file);
        }
        return builder.setEntryPointClassName(Program.class.getName()).build();
    }

    /** Returns after a fatal error, which Flink has logged. */
    private void runWithTaskManager(Configuration configuration) throws Exception {
        var components = createDispatcherResourceManagerComponentFactory(configuration);
        var settings = new MiniClusterConfiguration.Builder()
                .setConfiguration(configuration)
                .setNumSlotsPerTaskManager(configuration.get(TaskManagerOptions.NUM_TASK_SLOTS));
        var failure = new CountDownLatch(1);
        var cluster = new MiniCluster(settings.build()) {
            @Override
            protected DispatcherResourceManagerComponentFactory
                    createDispatcherResourceManagerComponentFactory() {
                return components;
            }

            @Override
            public CompletableFuture<Void> closeAsync() {
                failure.countDown();
                return new CompletableFuture<>();
            }
        };
        cluster.start();
        while (!failure.await(1, TimeUnit.MINUTES)) {
            // A task manager's fatal error closes only the task manager.
            if (cluster.requestClusterOverview().get().getNumTaskManagersConnected() == 0) {
                return;
            }
        }
    }
}

package com.winemall.local.command;

import com.winemall.embedded.TcpProxy;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.Limits;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.scale.ScaleBench;
import com.winemall.local.scale.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Runs the [ScaleBench] in a directory of its own, so that the mall's data stays untouched.
@Command(
        name = "scale",
        description =
                "Compare the throughput of 1, 2 and 4 instances of a service. The mall must be stopped.")
final class ScaleBenchCommand implements Callable<Integer> {

    private static final int ORDERS_MIN = 100;

    /// A larger backlog would not fit into one Kafka batch per partition.
    private static final int ORDERS_MAX = 16_000;

    /// With more, opening a connection would exceed the services' timeouts.
    private static final int LATENCY_MAX = 500;

    @Parameters(
            paramLabel = "SCENARIO",
            description = "stock, saga, orders or emails (default: all).")
    List<Scenario> scenarios = List.of(Scenario.values());

    @Option(names = "--orders", description = "Orders in the backlog (default: ${DEFAULT-VALUE}).")
    int orders = 8000;

    @Option(
            names = "--latency",
            description =
                    "Milliseconds added to each PostgreSQL round trip (default: ${DEFAULT-VALUE}).")
    int latency = 250;

    @Option(
            names = "--checkout",
            description = "Another built checkout whose services are measured.")
    @Nullable Path checkout;

    @Spec CommandSpec spec;

    @Override
    public Integer call() throws IOException, SQLException {
        var context = Context.current();
        validate(context);
        var project = checkout == null ? context.home().project() : checkout.toAbsolutePath();
        var home = new MallHome(project, context.home().directory().resolve("scale"));
        var components = new Components(home, Settings.DEFAULT.withLimits(Limits.WIDE), false);
        var out = spec.commandLine().getOut();
        var starter = new ComponentStarter(home, out);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> UpCommand.stop(starter, components), "stop"));
        // An earlier benchmark may have been killed.
        ComponentStopper.stopAll(components);
        MallHome.deleteRecursively(home.logs());
        try (var postgres = TcpProxy.to(components.ports().of(Port.POSTGRES))) {
            configureServices(home, postgres);
            var bench =
                    new ScaleBench(components, postgres, Duration.ofMillis(latency), orders, out);
            for (var scenario : scenarios) {
                out.printf("%s: %d orders, %d ms per round trip%n", scenario, orders, latency);
                home.deleteData();
                starter.start(bench.servers(scenario));
                starter.start(bench.instances(scenario));
                bench.run(scenario);
                ComponentStopper.stopAll(components);
            }
        }
        return 0;
    }

    private void validate(Context context) {
        if (orders < ORDERS_MIN || orders > ORDERS_MAX || latency < 0 || latency > LATENCY_MAX) {
            throw new CommandFailedException(
                    "--orders must be between %d and %d, and --latency between 0 and %d"
                            .formatted(ORDERS_MIN, ORDERS_MAX, LATENCY_MAX));
        }
        if (context.components().isAnyRunning()) {
            throw new CommandFailedException(
                    "This benchmark needs the mall's ports; run %s first"
                            .formatted(Invocation.command("down")));
        }
    }

    /// Spring Boot reads this file from the working directory. All instances share the email rate
    /// limit, so it is raised beyond their reach.
    private static void configureServices(MallHome home, TcpProxy postgres) throws IOException {
        Files.write(
                home.directory().resolve("application.properties"),
                List.of(
                        "winemall.postgres.address=127.0.0.1:" + postgres.port(),
                        "winemall.email.per-second=10000"));
    }
}

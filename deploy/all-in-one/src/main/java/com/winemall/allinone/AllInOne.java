package com.winemall.allinone;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.KnownSettings;
import com.winemall.settings.installation.Watchdog;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;

/// Starts all services in this JVM. They communicate over HTTP and Kafka only, as separate
/// processes do.
///
/// Arguments are Spring properties for all services, such as `--spring.profiles.active=local`. An
/// argument that begins with a service's name is for that service only:
/// `--gateway:server.port=9000`. `@FILE` stands for the arguments in a file, one on each line,
/// which is read at each start of a service. `--training` records an AOT cache and ends; see
/// [AotTrainingRun]. `--migrate=order-service` migrates the database of one service and ends.
public final class AllInOne {

    /// The port of [ControlServer], which the local mall moves.
    private static final int PORT = Integer.getInteger("all-in-one.control-port", 8087);

    private AllInOne() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ServiceLauncher.prepareJvm();
        exitOnUnknownVariables();
        if (List.of(arguments).contains("--training")) {
            AotTrainingRun.run();
            System.exit(0);
        }
        for (var service : Service.values()) {
            if (List.of(arguments).contains("--migrate=" + service.id)) {
                migrate(service, arguments);
                return;
            }
        }
        var services = new ServiceLauncher(arguments, _ -> {});
        ControlServer.start(PORT, services.runners());
        Runtime.getRuntime().addShutdownHook(new Thread(services::stop, "stop"));
        Watchdog.start(() -> services.runners().stream().flatMap(ServiceRunner::context));
        services.start();
    }

    private static void migrate(Service service, String[] arguments) {
        Thread.currentThread().setContextClassLoader(new ServiceClassLoader(service.id));
        var all = Stream.concat(Stream.of(arguments), Stream.of("--winemall.migrations=only"));
        SpringApplication.run(service.application, service.arguments(all.toArray(String[]::new)));
    }

    /// Each service would reject these variables, too, but its startup would be retried for ever.
    private static void exitOnUnknownVariables() {
        try {
            new KnownSettings().requireKnown(System.getenv().keySet());
        } catch (InvalidSettingException e) {
            System.err.println(e.getMessage() + "\n" + e.action());
            System.exit(1);
        }
    }
}

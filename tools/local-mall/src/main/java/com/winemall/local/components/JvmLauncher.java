package com.winemall.local.components;

import com.sun.management.OperatingSystemMXBean;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The commands that start the mall's JVMs.
final class JvmLauncher {

    /// The module with the application that runs all services.
    static final String ALL_IN_ONE = "deploy/all-in-one";

    /// The module with the simulators.
    static final String SIMULATORS = "tools/simulators";

    /// How long a service still serves requests after it was asked to stop. Several times longer
    /// than the gateway needs to read the changed list (`winemall.instances.read-every`), but
    /// short, because `down` waits for it.
    private static final String DRAIN = "500ms";

    private final MallHome home;
    private final Settings settings;
    private final Ports ports;
    private final boolean usesStartCaches;
    private final InstanceRegistry registry;
    private final Predicate<String> isRunning;
    private final Map<String, ServiceApp> apps = new ConcurrentHashMap<>();

    private @Nullable SharedFiles sharedFiles;

    /// @param isRunning whether a process of this module runs, perhaps from an older build
    JvmLauncher(
            MallHome home,
            Settings settings,
            boolean usesStartCaches,
            InstanceRegistry registry,
            Predicate<String> isRunning) {
        this.home = home;
        this.settings = settings;
        this.ports = settings.ports();
        this.usesStartCaches = usesStartCaches;
        this.registry = registry;
        this.isRunning = isRunning;
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /// Starts a JVM that writes to the log of this component.
    ///
    /// @param command the `java` arguments
    ProcessHandle start(String component, List<String> command) {
        return launch(component, command).toHandle();
    }

    /// Like [#start], but waits for the exit code.
    int run(String component, List<String> command) {
        return launch(component, command).onExit().join().exitValue();
    }

    private Process launch(String component, List<String> command) {
        var fullCommand = Stream.concat(Stream.of(java()), command.stream()).toList();
        var log = Redirect.appendTo(home.log(component).toFile());
        try {
            var builder =
                    new ProcessBuilder(fullCommand)
                            .directory(home.directory().toFile())
                            .redirectOutput(log)
                            .redirectError(log);
            // By default glibc has eight arenas for each core, and each keeps freed memory.
            builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "2");
            var process = builder.start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(component + " cannot be started", e);
        }
    }

    /// Each service has its own log file. The file of the process has only lines that belong to no
    /// service.
    List<String> allInOne() {
        var command = allInOneWith(cached("all-in-one", allInOneOptions()));
        command.add("@" + AllInOneProcess.settingsFile(home));
        return command;
    }

    List<String> migration(String service, String setting) {
        var command = allInOneWith(allInOneOptions());
        command.addAll(commonSettings());
        command.addAll(List.of("--migrate=" + service, setting));
        return command;
    }

    private List<String> allInOneWith(List<String> options) {
        List<String> command = new ArrayList<>(options);
        command.add("-Dlogback.configurationFile=logback-files.xml");
        command.add("-Dwinemall.logs=" + home.logs());
        command.add("-Dall-in-one.control-port=" + ports.of(Port.CONTROL));
        command.add(app(ALL_IN_ONE).mainClass());
        return command;
    }

    List<String> kafka(String... arguments) {
        var command = cached("kafka", kafkaOptions());
        command.add(KafkaMain.class.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    List<String> simulators(String... arguments) {
        var command = cached("simulators", simulatorsOptions());
        command.add(app(SIMULATORS).mainClass());
        command.add("--data=" + home.data());
        command.add("--local-bar=" + sharedFiles().localBar());
        command.addAll(List.of(arguments));
        return command;
    }

    List<String> simulatorsTask(String task) {
        var command = simulatorsOptions();
        command.addAll(List.of(app(SIMULATORS).mainClass(), task));
        return command;
    }

    /// The command that runs a small program of this module.
    List<String> local(String mainClass, String... arguments) {
        var command = options("local-mall", heap(8, 16, 64), ownClassPath());
        command.add(mainClass);
        command.addAll(List.of(arguments));
        return command;
    }

    /// Makes the start caches that are missing, in the background. The running mall is not
    /// involved.
    void makeStartCaches() {
        if (!usesStartCaches) {
            return;
        }
        new StartCache(home, "kafka", kafkaOptions()).makeInBackground();
        new StartCache(home, "simulators", simulatorsOptions()).makeInBackground();
        if (settings.oneProcess()) {
            new StartCache(home, "all-in-one", allInOneOptions()).makeInBackground();
        }
    }

    private List<String> cached(String application, List<String> options) {
        List<String> command = new ArrayList<>(options);
        if (usesStartCaches) {
            command.addAll(new StartCache(home, application, options).use());
        }
        return command;
    }

    /// The heap may grow to an eighth of the machine's memory. The smallest one is full after
    /// 10,000 arrivals, so that their clicks have to wait for a full collection.
    private List<String> allInOneOptions() {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize();
        int max = Math.clamp(memory / 8 / (1024 * 1024), 768, 2048);
        return options("all-in-one", heap(192, 448, max), app(ALL_IN_ONE).classPath());
    }

    private List<String> kafkaOptions() {
        return options("kafka", heap(24, 72, 192), ownClassPath());
    }

    private List<String> simulatorsOptions() {
        return options("simulators", heap(12, 32, 128), app(SIMULATORS).classPath());
    }

    List<String> allInOneSettings() {
        List<String> lines = new ArrayList<>(commonSettings());
        for (var service : MallService.values()) {
            var prefix = "--" + service.id + ":";
            lines.add(prefix + "server.port=" + ports.of(service.port));
            lines.add(prefix + "winemall.messaging.instance-id=" + service.id + "-1");
        }
        return lines;
    }

    List<String> service(MallService service, int instance) {
        var app = app(service.id);
        var command =
                options(service.id, List.of("-Xmx" + service.heapMegabytes + "m"), app.classPath());
        command.add(app.mainClass());
        command.add("--server.port=" + ports.of(service.port, instance));
        command.add("--winemall.metrics.port=" + ports.of(Port.GATEWAY_METRICS, instance));
        command.add("--winemall.messaging.instance-id=" + service.id + "-" + instance);
        command.addAll(commonSettings());
        command.addAll(serviceAddresses(service));
        return command;
    }

    /// Settings for all services. Each uses those that it knows.
    private List<String> commonSettings() {
        List<String> command = new ArrayList<>();
        command.add("--spring.profiles.active=" + settings.limits().profiles);
        command.add("--spring.config.additional-location=file:" + sharedFiles().serviceDefaults());
        command.add("--server.address=127.0.0.1");
        command.add("--winemall.web.drain=" + DRAIN);
        // Kafka starts at the same time. A service that did not wait for it would create no topics.
        command.add("--spring.kafka.admin.operation-timeout=30s");
        command.add("--winemall.orders.payment-window=" + settings.paymentWindow());
        command.add(
                "--winemall.orders.unattended-payment-window="
                        + settings.unattendedPaymentWindow());

        command.add("--winemall.shop.adult-check=" + settings.adultCheck());
        // An argument would override the variable, which the services inherit.
        if (System.getenv("WINEMALL_SHOP_URL") == null) {
            command.add("--winemall.shop.url=" + ports.page(Port.GATEWAY));
        }
        command.add("--winemall.instances.file=" + registry.file());
        command.add("--winemall.frontend.local-bar=" + sharedFiles().localBar());
        return command;
    }

    /// Writes the files on first use, so that commands which start nothing leave them alone.
    private synchronized SharedFiles sharedFiles() {
        if (sharedFiles == null) {
            var serviceDefaults = ServiceDefaults.write(home, settings);
            sharedFiles = new SharedFiles(serviceDefaults, LocalBar.write(home, ports));
        }
        return sharedFiles;
    }

    /// Addresses for calls between services, with all possible instances: callers try one after the
    /// other.
    private List<String> serviceAddresses(MallService caller) {
        List<String> arguments = new ArrayList<>();
        arguments.add(
                "--winemall.tokens.keys="
                        + MallService.USER_SERVICE.allAddresses(ports, "/.well-known/jwks.json"));
        // The gateway takes the instances from the instance registry instead.
        if (caller == MallService.GATEWAY) {
            return arguments;
        }
        for (var service : MallService.values()) {
            if (service != MallService.GATEWAY) {
                arguments.add(
                        "--winemall.services."
                                + service.id
                                + ".address="
                                + service.allAddresses(ports, ""));
            }
        }
        return arguments;
    }

    private ServiceApp app(String module) {
        return apps.computeIfAbsent(
                module, _ -> ServiceApp.of(home, module, isRunning.test(module)));
    }

    private static String ownClassPath() {
        return System.getProperty("java.class.path");
    }

    /// Sizes in megabytes. By itself the JVM would begin with a heap that fits the machine, not the
    /// program, and fill it with garbage.
    ///
    /// @param young the part for new objects. Garbage that outlives it is not collected before the
    ///   heap has grown to `max`, so a smaller one takes more memory, not less.
    private static List<String> heap(int young, int initial, int max) {
        return List.of("-Xmn" + young + "m", "-Xms" + initial + "m", "-Xmx" + max + "m");
    }

    private List<String> options(String application, List<String> heap, String classPath) {
        List<String> options = new ArrayList<>(optionsOfImage(home.project(), application));
        options.addAll(heap);
        options.addAll(List.of("-cp", classPath));
        return options;
    }

    /// Returns the options with which an image would start this application on this machine.
    static List<String> optionsOfImage(Path project, String application) {
        var script = project.resolve("deploy/images/jvm-options").toAbsolutePath().normalize();
        try {
            var process =
                    new ProcessBuilder(script.toString(), application)
                            .redirectError(Redirect.INHERIT)
                            .start();
            try (var output = process.inputReader()) {
                var options = output.lines().toList();
                if (process.onExit().join().exitValue() != 0) {
                    throw new IllegalStateException(script + " has failed");
                }
                return options;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(script + " cannot be run", e);
        }
    }

    /// The files that are the same for all processes.
    private record SharedFiles(Path serviceDefaults, Path localBar) {}
}

package com.winemall.local.parts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The commands that start the mall's JVMs.
final class Programs {

    /// The module with the program that runs all services.
    static final String ALL_IN_ONE = "deploy/all-in-one";

    /// The module with the simulators.
    static final String SIMULATORS = "tools/simulators";

    /// How long a service still serves requests after it was asked to stop. Several times longer
    /// than the gateway needs to read the changed list (`winemall.instances.read-every`), but
    /// short, because `down` waits for it.
    private static final String DRAIN = "500ms";

    /// Unused memory is returned to the machine. New classes and compiled code cause no full
    /// garbage collections, which took a third to half a second each.
    static final List<String> SMALL_JVM =
            List.of(
                    "-XX:+UseSerialGC",
                    "-XX:MetaspaceSize=384m",
                    "-XX:SweeperThreshold=70",
                    "-XX:+UseCompactObjectHeaders",
                    "-Xss512k",
                    "-XX:TrimNativeHeapInterval=5000",
                    "-XX:-UsePerfData",
                    "-XX:+ExitOnOutOfMemoryError",
                    // The JVM also exits without direct memory (docs/security.md).
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:AbortVMOnException=MemoryError",
                    "-XX:-CreateCoredumpOnCrash",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow");

    /// About twice the JVM's thresholds. Much code passes those during a start, and is hardly run
    /// again.
    private static final List<String> OPTIMISE_LESS =
            List.of(
                    "-XX:Tier4InvocationThreshold=10000",
                    "-XX:Tier4MinInvocationThreshold=2000",
                    "-XX:Tier4CompileThreshold=40000");

    /// With the JVM's defaults, the optimising compiler has not caught up with seven services after
    /// 30,000 orders on two cores. Smaller units are compiled several times sooner.
    private static final List<String> INLINE_LESS =
            List.of("-XX:MaxInlineLevel=4", "-XX:FreqInlineSize=80", "-XX:InlineSmallCode=700");

    /// For the heap and the compiled code. Only Linux has this option.
    private static final List<String> HUGE_PAGES =
            System.getProperty("os.name").equals("Linux")
                    ? List.of("-XX:+UseTransparentHugePages")
                    : List.of();

    /// Virtual threads get as many carrier threads as there are processors. If few processors are
    /// shared with the gateway's event loops, the compilers and other programs, the services then
    /// get a small share, and their requests hold database connections while they wait to be run.
    private static final String MORE_CARRIERS =
            "-Djdk.virtualThreadScheduler.parallelism="
                    + Math.max(6, Runtime.getRuntime().availableProcessors());

    /// For JVMs in which optimising the code would cost more CPU and memory than it saves.
    private static final String COMPILE_ONCE = "-XX:TieredStopAtLevel=1";

    private final MallHome home;
    private final Settings settings;
    private final boolean usesStartCaches;
    private final Roster roster;
    private final Predicate<String> isRunning;
    private final Map<String, ServiceApp> apps = new ConcurrentHashMap<>();

    /// @param isRunning whether a process of this module runs, perhaps from an older build
    Programs(
            MallHome home,
            Settings settings,
            boolean usesStartCaches,
            Roster roster,
            Predicate<String> isRunning) {
        this.home = home;
        this.settings = settings;
        this.usesStartCaches = usesStartCaches;
        this.roster = roster;
        this.isRunning = isRunning;
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /// Starts a JVM that writes to the log of this part.
    ///
    /// @param command everything after `java`
    ProcessHandle start(String part, List<String> command) {
        var whole = Stream.concat(Stream.of(java()), command.stream()).toList();
        var log = Redirect.appendTo(home.log(part).toFile());
        try {
            var builder =
                    new ProcessBuilder(whole)
                            .directory(home.directory().toFile())
                            .redirectOutput(log)
                            .redirectError(log);
            // By default glibc has eight arenas for each core, and each keeps freed memory.
            builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "2");
            var process = builder.start();
            process.getOutputStream().close();
            return process.toHandle();
        } catch (IOException e) {
            throw new UncheckedIOException(part + " cannot be started", e);
        }
    }

    /// Each service has its own log file. The file of the process has only lines that belong to no
    /// service.
    List<String> allInOne() {
        var command = cached("all-in-one", allInOneOptions());
        command.add("-Dlogback.configurationFile=logback-files.xml");
        command.add("-Dwinemall.logs=" + home.logs());
        command.add(app(ALL_IN_ONE).mainClass());
        command.add("@" + AllInOneProgram.settingsFile(home));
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
        command.addAll(List.of(arguments));
        return command;
    }

    /// The command that runs a small program of this module.
    List<String> local(String mainClass, String... arguments) {
        var command = options(heap(8, 16, 64), ownClassPath(), COMPILE_ONCE);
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

    private List<String> cached(String program, List<String> options) {
        List<String> command = new ArrayList<>(options);
        if (usesStartCaches) {
            command.addAll(new StartCache(home, program, options).use());
        }
        return command;
    }

    private List<String> allInOneOptions() {
        var options = options(heap(192, 448, 1280), app(ALL_IN_ONE).classPath());
        var directives = home.project().resolve("tools/local-mall/compiler-directives.json");
        options.addAll(0, OPTIMISE_LESS);
        options.addAll(0, INLINE_LESS);
        options.addAll(0, HUGE_PAGES);
        options.addFirst(MORE_CARRIERS);
        options.addAll(
                0,
                List.of(
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:CompilerDirectivesFile=" + directives));
        // With fewer than four processors the JVM has one thread that optimises code. Under load it
        // would need five minutes for that of all services.
        if (hasFewProcessors()) {
            options.addFirst("-XX:CICompilerCount=3");
        }
        return options;
    }

    private static List<String> kafkaOptions() {
        return options(heap(24, 72, 192), ownClassPath(), COMPILE_ONCE);
    }

    private List<String> simulatorsOptions() {
        return options(heap(12, 32, 128), app(SIMULATORS).classPath(), COMPILE_ONCE, MORE_CARRIERS);
    }

    List<String> allInOneSettings() {
        List<String> lines = new ArrayList<>(commonSettings());
        for (var service : MallService.values()) {
            var own = "--" + service.id + ":";
            lines.add(own + "server.port=" + port(service, 1));
            lines.add(own + "winemall.messaging.instance-id=" + service.id + "-1");
        }
        return lines;
    }

    int port(MallService service, int instance) {
        return service == MallService.GATEWAY && instance == 1
                ? settings.port()
                : service.port(instance);
    }

    List<String> service(MallService service, int instance) {
        var app = app(service.id);
        var command = options(List.of("-Xmx" + service.heapMegabytes + "m"), app.classPath());
        command.add(MORE_CARRIERS);
        // Seven optimising compilers would take few processors for many minutes, during which the
        // code is slowed down by collecting profiles for them.
        command.addAll(hasFewProcessors() ? List.of(COMPILE_ONCE) : INLINE_LESS);
        command.add(app.mainClass());
        command.add("--server.port=" + port(service, instance));
        command.add("--winemall.metrics.port=" + MallService.gatewayMetricsPort(instance));
        command.add("--winemall.messaging.instance-id=" + service.id + "-" + instance);
        command.addAll(commonSettings());
        command.addAll(whereOthersAre(service));
        return command;
    }

    /// Settings for all services. Each uses those that it knows.
    private List<String> commonSettings() {
        List<String> command = new ArrayList<>();
        command.add(
                "--spring.profiles.active="
                        + (settings.hasProductionLimits() ? "local" : "local,wide-limits"));
        command.add("--server.address=127.0.0.1");
        command.add("--winemall.web.drain=" + DRAIN);
        // Kafka starts at the same time. A service that did not wait for it would create no topics.
        command.add("--spring.kafka.admin.operation-timeout=30s");
        command.add("--winemall.orders.payment-window=" + settings.paymentWindow());
        command.add("--winemall.orders.reservation-window=" + settings.reservationWindow());

        command.add("--winemall.shop.adult-check=" + settings.adultCheck());
        // An argument would override the variable, which the services inherit.
        if (System.getenv("WINEMALL_SHOP_URL") == null) {
            command.add("--winemall.shop.url=http://localhost:" + settings.port());
        }
        command.add("--winemall.instances.file=" + roster.file());
        command.add("--winemall.pages.fault-panel=http://localhost:" + Parts.FAULT_PANEL_PORT);
        return command;
    }

    /// Addresses for calls between services, with all possible instances: callers try one after the
    /// other.
    private static List<String> whereOthersAre(MallService caller) {
        List<String> settings = new ArrayList<>();
        settings.add(
                "--winemall.tokens.keys="
                        + MallService.USER_SERVICE.everywhere("/.well-known/jwks.json"));
        // The gateway takes the instances from the roster instead.
        if (caller == MallService.GATEWAY) {
            return settings;
        }
        for (var service : MallService.values()) {
            if (service != MallService.GATEWAY) {
                settings.add(
                        "--winemall.services." + service.id + ".address=" + service.everywhere(""));
            }
        }
        return settings;
    }

    private ServiceApp app(String module) {
        return apps.computeIfAbsent(
                module, _ -> ServiceApp.of(home, module, isRunning.test(module)));
    }

    private static boolean hasFewProcessors() {
        return Runtime.getRuntime().availableProcessors() < 4;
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
        return List.of(
                "-Xmn" + young + "m",
                "-XX:SurvivorRatio=5",
                "-XX:TargetSurvivorRatio=90",
                "-Xms" + initial + "m",
                "-Xmx" + max + "m");
    }

    private static List<String> options(List<String> heap, String classPath, String... more) {
        List<String> options = new ArrayList<>(SMALL_JVM);
        options.addAll(heap);
        options.addAll(List.of(more));
        options.addAll(List.of("-cp", classPath));
        return options;
    }
}

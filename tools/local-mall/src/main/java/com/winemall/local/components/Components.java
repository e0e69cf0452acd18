package com.winemall.local.components;

import com.winemall.embedded.RedisServer;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// All components of the mall, in the order in which they are started.
public final class Components {

    /// The name of the component on whose page the others can be killed.
    public static final String FAULT_PANEL = "faults";

    /// By its name, because it uses the components itself.
    private static final String FAULT_PANEL_MAIN = "com.winemall.local.faults.FaultPanelMain";

    /// The maximum number of a service's instances. While they are replaced there is one more.
    public static final int INSTANCES_MAX = Port.INSTANCES - 1;

    private static final String NUMBER = "#";

    private static final String ALL_IN_ONE = "all-in-one";

    /// The simulators of SES, the supplier and the beacon.
    private static final String SIMULATORS = "simulators";

    private static final String PAYMENTS = "payments";

    private final MallHome home;
    private final Settings settings;
    private final Ports ports;
    private final InstanceRegistry registry;
    private final JvmLauncher launcher;
    private final List<Component> infrastructure;
    private final Map<String, Component> services = new LinkedHashMap<>();
    private final Component faultPanel;

    public Components(MallHome home, Settings settings) {
        this(home, settings, true);
    }

    /// @param usesStartCaches whether JVMs make and use a [StartCache], which pays off only if the
    ///   mall is started more than once
    public Components(MallHome home, Settings settings, boolean usesStartCaches) {
        this.home = home;
        this.settings = settings;
        this.ports = settings.ports();
        this.registry = new InstanceRegistry(home);
        this.launcher = new JvmLauncher(home, settings, usesStartCaches, registry, this::isRunning);
        this.faultPanel = faultPanelComponent();
        var gateway = ports.address(Port.GATEWAY);
        this.infrastructure =
                List.of(
                        new PostgresComponent(home, ports.of(Port.POSTGRES)),
                        kafka(),
                        redis(),
                        simulators(
                                SIMULATORS,
                                List.of(Port.MAILBOX, Port.SUPPLIER, Port.BEACON),
                                "--beacon-port=" + ports.of(Port.BEACON),
                                "--mailbox-port=" + ports.of(Port.MAILBOX),
                                "--feedback-to=" + gateway + "/api/ses/notifications",
                                "--supplier-port=" + ports.of(Port.SUPPLIER),
                                "--deliveries-to=" + gateway + "/api/supplier/deliveries"),
                        simulators(
                                PAYMENTS,
                                List.of(Port.PAYMENTS),
                                "--payments-port=" + ports.of(Port.PAYMENTS),
                                "--notifications-to=" + gateway + "/api/payments/notifications"));
        if (settings.oneProcess()) {
            var process = jvm(ALL_IN_ONE, List.of(), launcher::allInOne, () -> true);
            var allInOne = new AllInOneProcess(home, ports, process, launcher::allInOneSettings);
            for (var service : MallService.values()) {
                services.put(
                        service.id,
                        new ServiceInOneProcess(service.id, portsOf(service, 1), allInOne));
            }
            return;
        }
        for (int instance = 1; instance <= INSTANCES_MAX + 1; instance++) {
            for (var service : MallService.values()) {
                var component = service(service, instance);
                services.put(component.name(), component);
            }
        }
    }

    public Ports ports() {
        return ports;
    }

    /// The servers that the services need.
    public List<Component> infrastructure() {
        return infrastructure;
    }

    /// What has to be ready before any service starts. The services themselves wait for the rest.
    public List<Component> beforeServices() {
        return List.of(infrastructure.getFirst());
    }

    /// All configured instances of all services, the first ones first.
    public List<Component> services() {
        return services.values().stream().filter(this::isConfigured).toList();
    }

    /// Services that can have several instances. There is no load balancer in front of the gateway.
    public static List<String> scalable() {
        return Stream.of(MallService.values())
                .filter(service -> service != MallService.GATEWAY)
                .map(service -> service.id)
                .toList();
    }

    /// Whether each service runs in its own process, and can be scaled and replaced.
    public boolean areSeparate() {
        return !settings.oneProcess();
    }

    /// The configured instances of a service.
    public List<Component> instances(String service) {
        return instances(service, settings.instances(service));
    }

    /// The first instances of a service, whatever their configured number.
    public List<Component> instances(String service, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(instance -> service(name(service, instance)))
                .toList();
    }

    /// Sends requests for a service to these instances only.
    public void register(String service, List<Component> instances) {
        registry.put(
                service,
                instances.stream().map(component -> component.ports().getFirst()).toList());
    }

    /// Sends requests to all configured instances.
    public void registerAll() {
        scalable().forEach(service -> register(service, instances(service)));
    }

    /// Makes the missing start caches in the background, from what the running components have
    /// loaded.
    public void makeStartCaches() {
        launcher.makeStartCaches();
    }

    /// Migrates the database of a service in a process of its own, and returns its exit code.
    public int migrate(String service, String setting) {
        return launcher.run(ALL_IN_ONE, launcher.migration(service, setting));
    }

    /// Runs a task of the simulators' program, and returns its exit code.
    public int runSimulators(String task) {
        return launcher.run(SIMULATORS, launcher.simulatorsTask(task));
    }

    /// The page on which the other components can be killed. The shop does not need it.
    public Component faultPanel() {
        return faultPanel;
    }

    /// All configured components, and further instances that still run.
    public List<Component> all() {
        return Stream.of(infrastructure, allServices(), List.of(faultPanel))
                .flatMap(List::stream)
                .toList();
    }

    public boolean isAnyRunning() {
        return all().stream().anyMatch(Component::isRunning);
    }

    /// All configured instances of all services, and further ones that still run.
    public List<Component> allServices() {
        return services.values().stream()
                .filter(component -> isConfigured(component) || component.isRunning())
                .toList();
    }

    /// All gateways that can be started.
    public List<Component> gateways() {
        return instances(MallService.GATEWAY.id, areSeparate() ? INSTANCES_MAX : 1);
    }

    /// Finds one of [#all], or a further gateway, over which a benchmark can spread its load.
    ///
    /// @param name the instance name; `order-service#1` means `order-service`
    public Optional<Component> find(String name) {
        var plain = name.endsWith(NUMBER + 1) ? name.substring(0, name.length() - 2) : name;
        return Stream.concat(all().stream(), gateways().stream())
                .filter(component -> component.name().equals(plain))
                .findFirst();
    }

    public List<String> names() {
        return all().stream().map(Component::name).toList();
    }

    private Component service(String name) {
        return Objects.requireNonNull(services.get(name), name);
    }

    private boolean isConfigured(Component component) {
        var name = component.name().split(NUMBER, 2);
        return name.length == 1 || Integer.parseInt(name[1]) <= settings.instances(name[0]);
    }

    private static String name(String service, int instance) {
        return instance == 1 ? service : service + NUMBER + instance;
    }

    private Component kafka() {
        int port = ports.of(Port.KAFKA);
        int controller = ports.of(Port.KAFKA_CONTROLLER);
        return jvm(
                "kafka",
                List.of(port, controller),
                () ->
                        launcher.kafka(
                                home.data().resolve("kafka").toString(),
                                Integer.toString(port),
                                Integer.toString(controller)),
                () -> Probe.isListening(port));
    }

    /// The product and version of the component `redis`, such as `Valkey 9.1.0`.
    public String redisVersion() {
        return RedisServer.lastVersion(redisData()).orElse("unknown version");
    }

    private Path redisData() {
        return home.data().resolve("redis");
    }

    private Component redis() {
        int port = ports.of(Port.REDIS);
        return new ProcessComponent(
                home,
                "redis",
                List.of(port),
                () -> {
                    var server =
                            RedisServer.start(
                                    home.binaries().resolve("redis"),
                                    redisData(),
                                    port,
                                    home.log("redis"));
                    return ProcessHandle.of(server.pid()).orElseThrow();
                },
                () -> Probe.isListening(port));
    }

    private Component faultPanelComponent() {
        int port = ports.of(Port.FAULTS);
        return jvm(
                FAULT_PANEL,
                List.of(port),
                () ->
                        launcher.local(
                                FAULT_PANEL_MAIN,
                                home.project().toString(),
                                home.directory().toString(),
                                Integer.toString(port)),
                () -> Probe.isListening(port));
    }

    /// A process that runs some of the simulators.
    private Component simulators(String name, List<Port> used, String... arguments) {
        return jvm(
                name,
                used.stream().map(ports::of).toList(),
                () -> launcher.simulators(arguments),
                () -> used.stream().allMatch(it -> Probe.responds(ports.address(it) + "/health")));
    }

    private Component service(MallService service, int instance) {
        int port = ports.of(service.port, instance);
        return jvm(
                name(service.id, instance),
                portsOf(service, instance),
                () -> launcher.service(service, instance),
                () ->
                        Probe.responds(
                                InstanceRegistry.address(port) + "/actuator/health/readiness"));
    }

    /// The gateway also stands for the port on which the one process reports its services.
    private List<Integer> portsOf(MallService service, int instance) {
        int port = ports.of(service.port, instance);
        if (service != MallService.GATEWAY) {
            return List.of(port);
        }
        int metrics = ports.of(Port.GATEWAY_METRICS, instance);
        return settings.oneProcess()
                ? List.of(port, metrics, ports.of(Port.CONTROL))
                : List.of(port, metrics);
    }

    /// @param command the supplier of the `java` arguments, called at each start
    private Component jvm(
            String name,
            List<Integer> numbers,
            Supplier<List<String>> command,
            BooleanSupplier ready) {
        return new ProcessComponent(
                home, name, numbers, () -> launcher.start(name, command.get()), ready);
    }

    /// Whether a process of this module runs, perhaps from an older build.
    private boolean isRunning(String module) {
        var names =
                switch (module) {
                    case JvmLauncher.SIMULATORS -> List.of(SIMULATORS, PAYMENTS);
                    case JvmLauncher.ALL_IN_ONE -> scalable();
                    default -> List.of(module);
                };
        return all().stream()
                .filter(component -> names.contains(component.name().split(NUMBER, 2)[0]))
                .anyMatch(Component::isRunning);
    }
}

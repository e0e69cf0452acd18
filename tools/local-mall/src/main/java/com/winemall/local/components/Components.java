package com.winemall.local.components;

import com.winemall.embedded.RedisServer;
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

    public static final int MAILBOX_PORT = 8025;
    public static final int SUPPLIER_PORT = 8090;
    public static final int PAYMENTS_PORT = 8091;
    public static final int FAULT_PANEL_PORT = 8092;
    public static final int BEACON_PORT = 8093;

    /// The name of the component on whose page the others can be killed.
    public static final String FAULT_PANEL = "faults";

    /// By its name, because it uses the components itself.
    private static final String FAULT_PANEL_MAIN = "com.winemall.local.faults.FaultPanelMain";

    /// The maximum number of a service's instances. While they are replaced there is one more.
    public static final int INSTANCES_MAX = 3;

    private static final String NUMBER = "#";

    private static final String ALL_IN_ONE = "all-in-one";

    public static final int GATEWAY_METRICS_PORT = MallService.gatewayMetricsPort(1);
    public static final int POSTGRES_PORT = PostgresComponent.PORT;
    public static final int REDIS_PORT = 16379;
    public static final int KAFKA_PORT = 19092;
    private static final int KAFKA_CONTROLLER_PORT = 19093;

    /// The simulators of SES, the supplier and the beacon.
    private static final String SIMULATORS = "simulators";

    private static final String PAYMENTS = "payments";

    private final MallHome home;
    private final Settings settings;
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
        this.registry = new InstanceRegistry(home);
        this.launcher = new JvmLauncher(home, settings, usesStartCaches, registry, this::isRunning);
        this.faultPanel = faultPanelComponent();
        var gateway = InstanceRegistry.address(settings.port());
        this.infrastructure =
                List.of(
                        new PostgresComponent(home),
                        kafka(),
                        redis(),
                        simulators(
                                SIMULATORS,
                                List.of(MAILBOX_PORT, SUPPLIER_PORT, BEACON_PORT),
                                "--beacon-port=" + BEACON_PORT,
                                "--mailbox-port=" + MAILBOX_PORT,
                                "--feedback-to=" + gateway + "/api/ses/notifications",
                                "--supplier-port=" + SUPPLIER_PORT,
                                "--deliveries-to=" + gateway + "/api/supplier/deliveries"),
                        simulators(
                                PAYMENTS,
                                List.of(PAYMENTS_PORT),
                                "--payments-port=" + PAYMENTS_PORT,
                                "--notifications-to=" + gateway + "/api/payments/notifications"));
        if (settings.oneProcess()) {
            var process = jvm(ALL_IN_ONE, List.of(), launcher::allInOne, () -> true);
            var allInOne = new AllInOneProcess(home, process, launcher::allInOneSettings);
            for (var service : MallService.values()) {
                services.put(
                        service.id,
                        new ServiceInOneProcess(service.id, ports(service, 1), allInOne));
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
        return jvm(
                "kafka",
                List.of(KAFKA_PORT, KAFKA_CONTROLLER_PORT),
                () ->
                        launcher.kafka(
                                home.data().resolve("kafka").toString(),
                                Integer.toString(KAFKA_PORT),
                                Integer.toString(KAFKA_CONTROLLER_PORT)),
                () -> Probe.isListening(KAFKA_PORT));
    }

    /// The product and version of the component `redis`, such as `Valkey 9.1.0`.
    public String redisVersion() {
        return RedisServer.lastVersion(redisData()).orElse("unknown version");
    }

    private Path redisData() {
        return home.data().resolve("redis");
    }

    private Component redis() {
        return new ProcessComponent(
                home,
                "redis",
                List.of(REDIS_PORT),
                () -> {
                    var server =
                            RedisServer.start(
                                    home.binaries().resolve("redis"),
                                    redisData(),
                                    REDIS_PORT,
                                    home.log("redis"));
                    return ProcessHandle.of(server.pid()).orElseThrow();
                },
                () -> Probe.isListening(REDIS_PORT));
    }

    private Component faultPanelComponent() {
        return jvm(
                FAULT_PANEL,
                List.of(FAULT_PANEL_PORT),
                () ->
                        launcher.local(
                                FAULT_PANEL_MAIN,
                                home.project().toString(),
                                home.directory().toString(),
                                Integer.toString(FAULT_PANEL_PORT)),
                () -> Probe.isListening(FAULT_PANEL_PORT));
    }

    /// A process that runs some of the simulators.
    private Component simulators(String name, List<Integer> ports, String... arguments) {
        return jvm(
                name,
                ports,
                () -> launcher.simulators(arguments),
                () ->
                        ports.stream()
                                .allMatch(port ->
                                        Probe.responds(
                                                InstanceRegistry.address(port) + "/health")));
    }

    private Component service(MallService service, int instance) {
        int port = launcher.port(service, instance);
        return jvm(
                name(service.id, instance),
                ports(service, instance),
                () -> launcher.service(service, instance),
                () ->
                        Probe.responds(
                                InstanceRegistry.address(port) + "/actuator/health/readiness"));
    }

    /// The gateway also stands for the port on which the one process reports its services.
    private List<Integer> ports(MallService service, int instance) {
        int port = launcher.port(service, instance);
        if (service != MallService.GATEWAY) {
            return List.of(port);
        }
        int metrics = MallService.gatewayMetricsPort(instance);
        return settings.oneProcess()
                ? List.of(port, metrics, AllInOneProcess.CONTROL_PORT)
                : List.of(port, metrics);
    }

    /// @param command the supplier of the `java` arguments, called at each start
    private Component jvm(
            String name,
            List<Integer> ports,
            Supplier<List<String>> command,
            BooleanSupplier ready) {
        return new ProcessComponent(
                home, name, ports, () -> launcher.start(name, command.get()), ready);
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

package com.winemall.local.command;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.components.Component;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.Limits;
import com.winemall.local.components.Probe;
import com.winemall.local.components.Settings;
import com.winemall.local.country.Country;
import com.winemall.local.format1.Format1Upgrade;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import com.winemall.local.wines.SampleOrders;
import com.winemall.local.wines.SampleShop;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Starts all components and returns when they are ready.
@Command(
        name = "up",
        description = "Start all services and their infrastructure, with sample data.")
public final class UpCommand implements Runnable {

    @Option(names = "--fresh", description = "Delete all data first.")
    boolean fresh;

    @Option(names = "--payment-window", description = "Payment window for orders, for example 20s.")
    Duration paymentWindow = Settings.DEFAULT.paymentWindow();

    @Option(
            names = "--unattended-payment-window",
            description = "Payment window for backorders and waitlist orders, for example 40s.")
    Duration unattendedPaymentWindow = Settings.DEFAULT.unattendedPaymentWindow();

    @Option(names = "--port", description = "Gateway port (default: 8080, plus the offset).")
    @Nullable Integer port;

    @Option(
            names = "--port-offset",
            description = "Add this number to all ports: with 1000, the shop is at port 9080.")
    int portOffset;

    @Option(
            names = "--country",
            description =
                    "Country of a new mall, such as FR, DE or US, which sets its currency and"
                            + " language (default: KR).")
    @Nullable String country;

    @Option(
            names = "--limits",
            description =
                    "Limits: local (none per IP address; the default), wide (also none per customer) or production.")
    Limits limits = Settings.DEFAULT.limits();

    @Option(
            names = "--adult-check",
            description =
                    "When age verification is required: OFF, ORDER (to order), or ACCESS (also to browse).")
    String adultCheck = Settings.DEFAULT.adultCheck();

    @Option(
            names = "--instances",
            description = "Instances of each service except the gateway (default: 1).")
    int instances = 1;

    @Option(
            names = "--separate",
            description = "Run each service in its own process; --instances implies it.")
    boolean separate;

    @Option(names = "--foreground", description = "Run in the foreground; Ctrl-C stops the mall.")
    boolean foreground;

    @Spec CommandSpec spec;

    @Override
    public void run() {
        long startedAt = System.nanoTime();
        var out = spec.commandLine().getOut();
        var before = Context.current();
        var context = stopOld(before, settings(before), out);
        if (fresh) {
            context.home().deleteData();
        }
        context.settings().save(context.home());
        context.components().registerAll();
        out.println("Starting the mall:");
        var starter = new ComponentStarter(context.home(), out);
        Runnable open =
                () -> {
                    start(context, starter, out);
                    context.components().makeStartCaches();
                    printAddresses(context, out, (System.nanoTime() - startedAt) / 1e9);
                };
        ComponentStarter.requireFreePorts(context.components().all());
        printReplacedPorts(context.ports(), out);
        if (foreground) {
            Foreground.run(open, () -> stop(starter, context.components()));
        } else {
            open.run();
        }
    }

    /// If no service starts, the other components are stopped again. If only some services start,
    /// they go on, and the failure lists the others. A mall in the foreground always ends with this
    /// process.
    private void start(Context context, ComponentStarter starter, PrintWriter out) {
        var components = context.components();
        var idle = components.all().stream().filter(component -> !component.isRunning()).toList();
        try {
            var upgrade = new Format1Upgrade(context.home(), components, out);
            if (upgrade.isNeeded()) {
                starter.start(components.beforeServices());
                var failures = upgrade.run();
                if (!failures.isEmpty()) {
                    throw new CommandFailedException(String.join("\n", failures));
                }
            }
            var infrastructure = starter.begin(components.infrastructure());
            infrastructure.await(components.beforeServices());
            var services = starter.begin(components.services());
            infrastructure.await();
            services.await();
            addSamples(context, out);
            starter.launch(components.faultPanel());
        } catch (RuntimeException e) {
            if (!foreground) {
                cleanUp(starter, components, idle, out);
            }
            throw e;
        }
    }

    /// Stops a mall that may still be starting.
    static void stop(ComponentStarter starter, Components components) {
        starter.cancel();
        ComponentStopper.stopAll(components);
    }

    private static void cleanUp(
            ComponentStarter starter,
            Components components,
            List<Component> started,
            PrintWriter out) {
        starter.cancel();
        if (components.services().stream().anyMatch(Component::isRunning)) {
            out.printf(
                    """
                    Startup is incomplete. Other processes are still running: %s lists them,
                    %s retries, %s stops them.
                    """,
                    Invocation.command("status"),
                    Invocation.command("up"),
                    Invocation.command("down"));
        } else {
            out.println("Startup failed; stopping the processes that were started");
            ComponentStopper.stop(started);
        }
        out.flush();
    }

    private Settings settings(Context before) {

        if (!List.of("OFF", "ORDER", "ACCESS").contains(adultCheck)) {
            throw new CommandFailedException(
                    "--adult-check must be OFF, ORDER or ACCESS, not " + adultCheck);
        }
        if (!paymentWindow.isPositive() || !unattendedPaymentWindow.isPositive()) {
            throw new CommandFailedException(
                    "--payment-window and --unattended-payment-window must be positive");
        }
        return Settings.DEFAULT
                .withPorts(ports())
                .with()
                .country(country(before))
                .paymentWindow(paymentWindow)
                .unattendedPaymentWindow(unattendedPaymentWindow)
                .limits(limits)
                .adultCheck(adultCheck)
                .oneProcess(!separate && instances == 1)
                .scale(scale())
                .build();
    }

    private Ports ports() {
        if (portOffset < 0 || portOffset > Ports.OFFSET_MAX) {
            throw new CommandFailedException(
                    "--port-offset must be between 0 and %d, not %d"
                            .formatted(Ports.OFFSET_MAX, portOffset));
        }
        if (port != null && (port < 1 || port > 65_535)) {
            throw new CommandFailedException("--port must be between 1 and 65535, not " + port);
        }
        var ports =
                port == null ? Ports.movedBy(portOffset) : new Ports(port, portOffset, Map.of());
        if (Ports.isBlocked(ports.gateway())) {
            throw new CommandFailedException(
                    "Browsers refuse to connect to port %d. Choose another with --port or --port-offset."
                            .formatted(ports.gateway()));
        }
        return ports;
    }

    /// A mall keeps its country, because its stored amounts are in that currency.
    private String country(Context before) {
        boolean isNew = fresh || Files.notExists(before.home().data().resolve("postgres"));
        var current = isNew ? Settings.DEFAULT.country() : before.settings().country();
        if (country == null) {
            return current;
        }
        var code = country.toUpperCase(Locale.ROOT);
        if (!Country.codes().contains(code)) {
            throw new CommandFailedException(
                    "Unknown country %s; choose from %s"
                            .formatted(country, String.join(", ", Country.codes())));
        }
        if (!isNew && !code.equals(current)) {
            throw new CommandFailedException(
                    "This mall sells in %s. For %s, add --fresh to delete its data, or --data to use another directory."
                            .formatted(current, code));
        }
        return code;
    }

    private Map<String, Integer> scale() {
        if (instances < 1 || instances > Components.INSTANCES_MAX) {
            throw new CommandFailedException(
                    "--instances must be between 1 and %d, not %d"
                            .formatted(Components.INSTANCES_MAX, instances));
        }
        return instances == 1
                ? Map.of()
                : Components.scalable().stream().collect(toMap(identity(), _ -> instances));
    }

    /// Stops the processes that cannot go on with the wanted settings. The ports are chosen anew
    /// only if no process is left that knows the old ones.
    ///
    /// @return the mall with its new settings
    private Context stopOld(Context before, Settings wanted, PrintWriter out) {
        var old = before.components();
        boolean keepsPorts =
                !fresh && old.isAnyRunning() && wanted.ports().equals(before.ports().requested());
        if (!keepsPorts) {
            if (old.isAnyRunning()) {
                out.println("Settings have changed; stopping the running mall");
                ComponentStopper.stopAll(old);
            }
            return before.with(wanted.withPorts(wanted.ports().replacingTaken(Probe::isFree)));
        }
        var settings = wanted.withPorts(before.ports());
        if (!settings.equals(before.settings())
                && old.allServices().stream().anyMatch(Component::isRunning)) {
            out.println("Settings have changed; stopping the running services");
            ComponentStopper.stopServices(old);
        }
        return before.with(settings);
    }

    private static void printReplacedPorts(Ports ports, PrintWriter out) {
        for (var port : Port.values()) {
            int requested = ports.requested().of(port);
            if (ports.of(port) != requested) {
                out.printf(
                        "  %-22s uses port %d, because %d is taken%n",
                        port.label(1), ports.of(port), requested);
            }
        }
    }

    /// Only a new mall gets them: later, the merchant may have deleted the wines, or changed the
    /// administrator's password.
    private static void addSamples(Context context, PrintWriter out) {
        var marker = context.home().data().resolve("samples-added");
        if (Files.exists(marker)) {
            return;
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var country = new Country(context.settings().country());
            var shop =
                    new SampleShop(
                            context.mall(), context.adminToken(), country, Clock.systemUTC(), out);
            // The first orders mostly wait for Kafka, so they run while the wines are loading.
            threads.execute(
                    () -> addOrders(new SampleOrders(context.mall(), country, shop::wineId), out));
            shop.fill();
            shop.addAboutPage();
            Files.createFile(marker);
        } catch (UnexpectedResponseException | UncheckedIOException | IOException e) {
            throw new CommandFailedException("Could not load all sample wines: " + e.getMessage());
        }
    }

    /// Custom settings can reject the orders, which must not fail the start. A real payment
    /// provider never gets them.
    private static void addOrders(SampleOrders orders, PrintWriter out) {
        var provider = System.getenv().getOrDefault("WINEMALL_PAYMENTS_PROVIDER_KIND", "SIMULATOR");
        try {
            if (provider.equalsIgnoreCase("SIMULATOR") && orders.place()) {
                out.println("  sample orders placed, one of them with a coupon that fails");
            }
        } catch (UnexpectedResponseException | UncheckedIOException e) {
            out.println("  could not place all sample orders: " + e.getMessage());
        }
    }

    private static void printAddresses(Context context, PrintWriter out, double seconds) {
        out.printf(
                """

                The mall is open: ready after %.1f s.

                %s
                  See a stock rollback: open the fault injection page, and press "Fail the coupon step".

                  payment window: %s; next: %s, %s, %s
                """,
                seconds,
                AddressList.of(context),
                format(context.settings().paymentWindow()),
                Invocation.command("status"),
                Invocation.command("demo"),
                Invocation.command("down"));
        out.flush();
    }

    private static String format(Duration duration) {
        return duration.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}

package com.winemall.local.command;

import static java.util.Objects.requireNonNullElse;

import com.winemall.local.bench.Bench;
import com.winemall.local.bench.Load;
import com.winemall.local.bench.PurchaseBench;
import com.winemall.local.bench.Sale;
import com.winemall.local.bench.SaleBench;
import com.winemall.local.bench.Visitors;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Component;
import com.winemall.local.components.Limits;
import com.winemall.local.ports.Port;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Measures how fast the mall is.
@Command(
        name = "bench",
        subcommands = ScaleBenchCommand.class,
        description =
                "Benchmark throughput, latency, CPU and memory for purchases, orders, "
                        + "payments, a release (flash sale) or a coupon campaign.")
public final class BenchCommand implements Callable<Integer> {

    /// A process usually may have 20,000 open files, and a page has two connections at times.
    private static final int PAGES_MAX = 10_000;

    private static final int WARMUP = 30_000;
    private static final int ORDERS = 20_000;
    private static final int PAGES_MIN = 10;
    private static final int LEAD_MIN = 25;
    private static final Visitors RETURNING = Visitors.returning(PAGES_MAX);

    /// The benchmarks.
    enum Kind {
        PURCHASES,
        ORDERS,
        PAYMENTS,
        RELEASE,
        COUPONS
    }

    @Parameters(
            paramLabel = "WHAT",
            arity = "0..1",
            defaultValue = "orders",
            description =
                    "purchases, orders, payments, release or coupons (default: ${DEFAULT-VALUE}).")
    Kind benchmark;

    @Option(
            names = "--clients",
            description = "Concurrent clients (default: 64; for purchases 32).")
    @Nullable Integer clients;

    @Option(
            names = "--rate",
            description =
                    "Orders per second (default: closed loop, where each client waits for its response).")
    int rate;

    @Option(
            names = "--warmup",
            description = "Warm-up orders (default: 30000; for purchases 3000).")
    @Nullable Integer warmup;

    @Option(
            names = "--orders",
            description = "Orders per scenario (default: 20000; for purchases 1000).")
    @Nullable Integer orders;

    @Option(
            names = "--buyers",
            description =
                    "For release and coupons: concurrent buyers, of whom one in ten wins (default: ${DEFAULT-VALUE}).")
    int pages = PAGES_MAX;

    @Option(
            names = "--wines",
            description =
                    "For release: number of wines; each buyer requests about half (default: ${DEFAULT-VALUE}).")
    int wines = 1;

    @Option(
            names = "--waitlist",
            description = "For release: enable the waitlist, as the console does by default.")
    boolean waitlist;

    @Option(
            names = "--lead",
            description =
                    "For release and coupons: seconds until the start; buyers arrive until 20 seconds before it (default: ${DEFAULT-VALUE}).")
    long lead = RETURNING.lead().toSeconds();

    @Option(
            names = "--refreshes",
            paramLabel = "PERCENT",
            description =
                    "For release and coupons: percentage of buyers who refresh an expired token (default: ${DEFAULT-VALUE}).")
    int refreshes = RETURNING.refreshPercent();

    @Option(
            names = "--passwords",
            paramLabel = "PERCENT",
            description =
                    "For release and coupons: percentage of buyers who log in with a password (default: ${DEFAULT-VALUE}). The rest have a valid token.")
    int passwords = RETURNING.passwordPercent();

    @Option(
            names = "--memory",
            description =
                    "For release and coupons: measure memory per open page. Forces a full GC before the start.")
    boolean memory;

    @Spec CommandSpec spec;

    @Override
    public Integer call() {
        if (benchmark == Kind.RELEASE || benchmark == Kind.COUPONS) {
            validateSaleOptions();
        }
        try (var settings =
                DemoSettings.withLimits(
                        Context.current(), Limits.WIDE, spec.commandLine().getOut())) {
            return passesIn(settings.context()) ? 0 : 1;
        }
    }

    private boolean passesIn(Context context) {
        return switch (benchmark) {
            case PURCHASES -> benchPurchases(context);
            case ORDERS ->
                    bench(context)
                            .orders(
                                    requireNonNullElse(warmup, WARMUP),
                                    requireNonNullElse(orders, ORDERS));
            case PAYMENTS ->
                    bench(context)
                            .payments(
                                    requireNonNullElse(warmup, WARMUP),
                                    requireNonNullElse(orders, ORDERS));
            case RELEASE -> benchSale(context, Sale.Kind.RELEASE);
            case COUPONS -> benchSale(context, Sale.Kind.COUPONS);
        };
    }

    /// With a rate, there are enough clients to keep it.
    private Load load(int defaultClients) {
        return new Load(Math.max(requireNonNullElse(clients, defaultClients), 2 * rate), rate);
    }

    private boolean benchPurchases(Context context) {
        return new PurchaseBench(
                        context.components(),
                        context.ports().address(Port.GATEWAY),
                        new OfferClient(context.mall(), context.adminToken()),
                        new LedgerClient(context.ports().address(Port.PAYMENTS)),
                        load(32),
                        spec.commandLine().getOut())
                .run(requireNonNullElse(warmup, 3000), requireNonNullElse(orders, 1000));
    }

    private Bench bench(Context context) {
        return new Bench(
                context.components(),
                context.ports().address(Port.GATEWAY),
                context.mall(),
                new LedgerClient(context.ports().address(Port.PAYMENTS)),
                context.adminToken(),
                load(64),
                spec.commandLine().getOut());
    }

    private void validateSaleOptions() {
        if (pages < PAGES_MIN || pages > PAGES_MAX || lead < LEAD_MIN) {
            throw new CommandFailedException(
                    "--buyers must be between %d and %d, and --lead must be at least %d"
                            .formatted(PAGES_MIN, PAGES_MAX, LEAD_MIN));
        }
        if (wines < 1) {
            throw new CommandFailedException("--wines must be at least 1");
        }
        if (refreshes < 0 || passwords < 0 || refreshes > 100 - passwords) {
            throw new CommandFailedException(
                    "--refreshes and --passwords must be percentages that total at most 100");
        }
    }

    private boolean benchSale(Context context, Sale.Kind kind) {
        var visitors = new Visitors(pages, Duration.ofSeconds(lead), refreshes, passwords);
        var gateways =
                context.components().gateways().stream()
                        .filter(Component::isRunning)
                        .map(it -> URI.create("http://127.0.0.1:" + it.ports().getFirst()))
                        .toList();
        var bench =
                new SaleBench(
                        context.components(),
                        gateways,
                        context.mall(),
                        context.adminToken(),
                        spec.commandLine().getOut());
        return bench.run(bench.plan(kind, wines, waitlist, visitors), memory);
    }
}

package com.winemall.local.command;

import com.winemall.local.bench.Bench;
import com.winemall.local.bench.Load;
import com.winemall.local.client.Addresses;
import com.winemall.local.client.Ledger;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Measures how fast the mall is.
@Command(
        name = "bench",
        description =
                "Measure throughput, latency, CPU and memory for orders, payments or entries of a"
                        + " sale event.")
public final class BenchCommand implements Callable<Integer> {

    /// The benchmarks.
    enum Kind {
        ORDERS,
        PAYMENTS,
        RUSH
    }

    @Parameters(
            paramLabel = "WHAT",
            arity = "0..1",
            defaultValue = "orders",
            description = "orders, payments or rush (default: ${DEFAULT-VALUE}).")
    Kind what;

    @Option(names = "--clients", description = "Concurrent clients (default: ${DEFAULT-VALUE}).")
    int clients = 64;

    @Option(
            names = "--rate",
            description = "Orders started each second; default: each client waits for its answer.")
    int rate;

    @Option(
            names = "--warmup",
            description = "Orders before measuring (default: ${DEFAULT-VALUE}).")
    int warmup = 30_000;

    @Option(names = "--orders", description = "Orders of each kind (default: ${DEFAULT-VALUE}).")
    int orders = 20_000;

    @Option(
            names = "--people",
            description = "For rush: so many come at once, each on their own connection.")
    int people;

    @Option(
            names = "--lead",
            description =
                    "For rush: seconds from planning the event to its start (default: ${DEFAULT-VALUE}).")
    int lead = 90;

    @Spec CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        var context = Context.current();
        // With a rate, enough clients to keep it.
        var load = new Load(people > 0 ? people : Math.max(clients, 2 * rate), rate);
        var bench =
                new Bench(
                        context.parts(),
                        Addresses.gateway(context.settings()),
                        context.mall(),
                        new Ledger(Addresses.PAYMENTS),
                        context.adminToken(),
                        load,
                        spec.commandLine().getOut());
        boolean allRight =
                switch (what) {
                    case ORDERS -> bench.orders(warmup, orders);
                    case PAYMENTS -> bench.payments(warmup, orders);
                    case RUSH ->
                            people > 0
                                    ? bench.crowd(people, Duration.ofSeconds(lead))
                                    : bench.rush(orders, Duration.ofSeconds(lead));
                };
        return allRight ? 0 : 1;
    }
}

package com.winemall.local.bench;

import com.winemall.local.components.Components;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/// Measures throughput, latency and CPU time under a load.
final class Meter {

    private final Components components;
    private final Load load;
    private final PrintWriter out;

    /// @param components the processes whose CPU time and memory are printed
    Meter(Components components, Load load, PrintWriter out) {
        this.components = components;
        this.load = load;
        this.out = out;
    }

    /// @param outcome the expected outcome in one word, for the output
    /// @return whether all calls were as expected
    boolean measure(String kind, String outcome, int calls, IntPredicate call) {
        var before = Costs.now(components);
        var result = load.run(calls, call);
        var after = Costs.now(components);
        print(kind, outcome, result, before, after);
        return result.failed() == 0;
    }

    /// Runs a scenario, and prints its cost per order, including the work that follows the
    /// responses.
    ///
    /// @return the scenario's result
    boolean measureUntilIdle(int orders, BooleanSupplier scenario) {
        var start = DatabaseWrites.whenIdle(components.ports());
        var before = Costs.now(components);
        boolean passed = scenario.getAsBoolean();
        var end = DatabaseWrites.whenIdle(components.ports());
        var cpu = Costs.now(components).mallSince(before);
        out.printf("    CPU, until idle    %8.2f s per 1,000%n", (double) cpu.toMillis() / orders);
        out.printf(
                "    write transactions %8.2f per order%n",
                (double) (end.transactions() - start.transactions()) / orders);
        out.printf(
                "    WAL                %8.1f kB per order (%d orders, LSN %s to %s)%n",
                (end.walBytes() - start.walBytes()) / 1000.0 / orders,
                orders,
                start.lsn(),
                end.lsn());
        out.flush();
        return passed;
    }

    private void print(String kind, String outcome, Load.Result result, Costs before, Costs after) {

        var perComponent = new StringBuilder();
        for (var component : after.components().keySet()) {
            var cpu = after.since(before, component);
            perComponent.append(
                    "      %-22s %6.2f s per 1,000%s%n"
                            .formatted(
                                    component,
                                    perThousand(cpu, result),
                                    Costs.EXCLUDED_FROM_TOTAL.contains(component)
                                            ? "  (excluded from the total)"
                                            : ""));
        }
        out.printf(
                """
                  %s
                    %-18s %8.0f per second (%d in %.1f s, %d errors)
                    end-to-end latency %8.1f ms p50, %.1f ms p99
                    CPU, mall          %8.2f s per 1,000
                    CPU, generator     %8.2f s per 1,000
                    memory             %8d MB
                %s\
                """,
                kind,
                outcome,
                result.perSecond(),
                result.succeeded(),
                result.elapsed().toMillis() / 1000.0,
                result.failed(),
                result.millisAt(50),
                result.millisAt(99),
                perThousand(after.mallSince(before), result),
                perThousand(after.generatorSince(before), result),
                after.residentBytes() / (1024 * 1024),
                perComponent);
        out.flush();
    }

    private static double perThousand(Duration cpu, Load.Result result) {
        return cpu.toMillis() / 1000.0 / Math.max(result.succeeded(), 1) * 1000;
    }
}

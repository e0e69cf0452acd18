package com.winemall.local.bench;

import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Components;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The benchmarks of orders and payments. Each creates its customers, wines and coupons, then
/// measures.
public final class Bench {

    private static final int CUSTOMERS = 1000;
    private static final int PRODUCTS = 100;

    /// Measured separately: newly loaded code is several times slower.
    private static final int COLD_ORDERS = 2000;

    /// One of the measured kinds has coupons, and so has that share of the warm-up.
    private static final int KINDS_OF_ORDERS = 3;

    private final URI gateway;
    private final OfferClient offers;
    private final LedgerClient ledger;
    private final CustomerFactory customerFactory;
    private final Meter meter;
    private final Load load;
    private final PrintWriter out;

    public Bench(
            Components components,
            URI gateway,
            MallClient mall,
            LedgerClient ledger,
            String adminToken,
            Load load,
            PrintWriter out) {
        this.gateway = gateway;
        this.offers = new OfferClient(mall, adminToken);
        this.ledger = ledger;
        this.customerFactory = new CustomerFactory(components.ports(), adminToken);
        this.meter = new Meter(components, load, out);
        this.load = load;
        this.out = out;
    }

    /// Measures placed orders, from the request at the gateway to the response with the saga's
    /// outcome.
    ///
    /// @param warmup orders placed before the measurement
    /// @param orders measured orders of each kind
    /// @return whether every order was completed
    public boolean orders(int warmup, int orders) {
        var customers = customers(warmup);
        var many = wines(PRODUCTS);
        var hot = wines(1);
        try (var client = new OrderClient(gateway)) {
            IntPredicate manyProducts = i -> isPlaced(client, customers, many, null, i);
            measureCold(manyProducts);
            warmUp(client, warmup, someWithCoupons(client, customers, many, warmup));
            boolean passed = place("many products", client, orders, manyProducts);
            passed &=
                    place(
                            "one hot product",
                            client,
                            orders,
                            i -> isPlaced(client, customers, hot, null, i));
            var coupons = coupons(customers, orders);
            passed &=
                    place(
                            "with coupons",
                            client,
                            orders,
                            i -> isPlaced(client, customers, many, coupons.get(i), i));
            return passed;
        }
    }

    /// Measures paid orders, from the request at the gateway to the response that the money was
    /// captured.
    ///
    /// @param warmup orders paid before the measurement
    /// @param orders measured orders of each kind
    /// @return whether every order was paid, and the provider has captured exactly their money
    public boolean payments(int warmup, int orders) {
        var customers = customers(warmup);
        var many = wines(PRODUCTS);
        var hot = wines(1);
        try (var client = new OrderClient(gateway)) {
            measureCold(new PaidOrders(client, customers, many));
            var someCoupons = coupons(customers, warmup / KINDS_OF_ORDERS);
            warmUp(client, warmup, new PaidOrders(client, customers, many, someCoupons));
            boolean passed =
                    sell("many products", client, orders, new PaidOrders(client, customers, many));
            passed &=
                    sell("one hot product", client, orders, new PaidOrders(client, customers, hot));
            var withCoupons = new PaidOrders(client, customers, many, coupons(customers, orders));
            passed &=
                    meter.measureUntilIdle(
                            orders, () -> sell("with coupons", client, orders, withCoupons));
            return passed;
        }
    }

    private boolean place(String kind, OrderClient client, int orders, IntPredicate call) {
        boolean passed = meter.measure(kind, "completed", orders, call);
        printErrors(client);
        return passed;
    }

    private boolean sell(String kind, OrderClient client, int orders, PaidOrders paidOrders) {
        long before = ledger.totals().captured();
        boolean passed = meter.measure(kind, "paid", orders, paidOrders);
        long expected = paidOrders.total();
        long captured = ledger.totals().captured() - before;
        out.printf("    pay to PREPARING   %s%n", paidOrders.latencies());
        out.printf(
                "    amount captured    %,d%s%n",
                captured,
                captured == expected ? "" : ", but paid orders total %,d".formatted(expected));
        printErrors(client);
        return passed && captured == expected;
    }

    private void printErrors(OrderClient client) {
        client.drainErrors()
                .forEach((response, times) ->
                        out.printf("    errors             %s, %d times%n", response, times));
        out.flush();
    }

    private List<Customer> customers(int warmup) {
        out.printf(
                "%d customers, %d products; %d clients%s; warming up with %d orders%n",
                CUSTOMERS,
                PRODUCTS,
                load.clients(),
                load.perSecond() == 0 ? "" : ", " + load.perSecond() + " orders per second",
                warmup);
        out.flush();
        return customerFactory.create(CUSTOMERS);
    }

    private List<String> wines(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> offers.wine("Bench " + i, 1_000_000))
                .toList();
    }

    private IntPredicate someWithCoupons(
            OrderClient client, List<Customer> customers, List<String> wines, int orders) {
        var coupons = coupons(customers, orders / KINDS_OF_ORDERS);
        return i ->
                isPlaced(client, customers, wines, i < coupons.size() ? coupons.get(i) : null, i);
    }

    private void measureCold(IntPredicate call) {
        var result = load.run(COLD_ORDERS, call);
        out.printf(
                "  the first %d orders: %.0f per second, p99 %.0f ms%n",
                COLD_ORDERS, result.perSecond(), result.millisAt(99));
        out.flush();
    }

    private void warmUp(OrderClient client, int orders, IntPredicate call) {
        if (orders > 0) {
            load.run(orders, call);
        }
        printErrors(client);
    }

    private static boolean isPlaced(
            OrderClient client,
            List<Customer> customers,
            List<String> wines,
            @Nullable String coupon,
            int call) {
        return client.place(customer(customers, call), wines.get(call % wines.size()), coupon)
                .isPresent();
    }

    private static Customer customer(List<Customer> customers, int call) {
        return customers.get(call % customers.size());
    }

    /// Creates the coupon of each order. A customer gets one coupon of a campaign, so there are
    /// several campaigns.
    private List<String> coupons(List<Customer> customers, int count) {
        var campaigns =
                IntStream.range(0, Math.ceilDiv(count, customers.size()))
                        .mapToObj(i -> offers.campaign("Bench " + i, customers.size()))
                        .toList();
        var coupons = new String[count];
        new Load(32, 0)
                .run(
                        count,
                        i -> {
                            var campaign = campaigns.get(i / customers.size());
                            coupons[i] = offers.claim(campaign, customer(customers, i));
                            return true;
                        });
        return List.of(coupons);
    }
}

package com.winemall.local.bench;

import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Components;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Measures complete purchases by new [Guest]s: soon after the start, after a warm-up, and when ten
/// times as many guests want a catalogue wine as it has bottles.
public final class PurchaseBench {

    private static final int WINES = 100;
    private static final int BEFORE_COLD = 300;
    private static final int CROWD = 1000;
    private static final int LAST_BOTTLES = 100;

    private final URI gateway;
    private final OfferClient offers;
    private final LedgerClient ledger;
    private final Meter meter;
    private final Load load;
    private final PrintWriter out;
    private final Results results = new Results();
    private final AtomicInteger guests = new AtomicInteger();
    private final AtomicInteger paid = new AtomicInteger();

    public PurchaseBench(
            Components components,
            URI gateway,
            OfferClient offers,
            LedgerClient ledger,
            Load load,
            PrintWriter out) {
        this.gateway = gateway;
        this.offers = offers;
        this.ledger = ledger;
        this.meter = new Meter(components, load, out);
        this.load = load;
        this.out = out;
    }

    /// @param warmup purchases before the second measurement
    /// @param purchases purchases in each of the two measurements
    /// @return whether every purchase was paid, and exactly the last bottles were sold
    public boolean run(int warmup, int purchases) {
        var wines =
                IntStream.range(0, WINES)
                        .mapToObj(i -> offers.wine("Bench " + i, 100_000))
                        .toList();
        long capturedBefore = ledger.totals().captured();
        out.printf("New guests, %d wines; %d clients%n", WINES, load.clients());
        out.flush();
        IntPredicate purchase =
                i ->
                        asGuest(guest ->
                                is("NOTPAYED", guest.order(wines.get(i % WINES))) && pays(guest));
        load.run(BEFORE_COLD, purchase);
        meter.measure("after " + guests + " purchases", "paid", purchases, purchase);
        load.run(Math.max(0, warmup - guests.get()), purchase);
        meter.measure("after " + guests + " purchases", "paid", purchases, purchase);
        sellOut();
        if (ledger.totals().captured() - capturedBefore != paid.get() * OfferClient.PRICE) {
            results.error("the provider has not captured what the paid bottles cost");
        }
        results.printProblems(out);
        return results.errors.isEmpty();
    }

    /// All guests press the button at once, and the winners pay.
    private void sellOut() {
        var wine = offers.wine("Last bottles", LAST_BOTTLES);
        var soldOut = new Results.Latencies();
        int paidBefore = paid.get();
        long startedAt = Tab.now();
        Predicate<Guest> competes =
                guest -> {
                    var status = guest.order(wine);
                    if (status.equals("STOCK_OUT")) {
                        soldOut.addSince(startedAt);
                        return true;
                    }
                    return is("NOTPAYED", status) && pays(guest);
                };
        new Load(CROWD, 0).run(CROWD, _ -> asGuest(competes));
        out.printf("  %d guests for the last %d bottles%n", CROWD, LAST_BOTTLES);
        out.printf("    time to \"sold out\" %s%n", soldOut);
        if (paid.get() - paidBefore != LAST_BOTTLES) {
            results.error((paid.get() - paidBefore) + " of the last bottles were sold");
        }
    }

    private boolean pays(Guest guest) {
        boolean isPaid = is("PREPARING", guest.pay());
        if (isPaid) {
            paid.incrementAndGet();
        }
        return isPaid;
    }

    private boolean is(String expected, String status) {
        if (!status.equals(expected)) {
            results.error("an order is " + status + " instead of " + expected);
        }
        return status.equals(expected);
    }

    private boolean asGuest(Predicate<Guest> visit) {
        var network = new Network(List.of(gateway), guests.getAndIncrement());
        try (var guest = new Guest(new Tab(network, results, _ -> {}))) {
            return visit.test(guest);
        } catch (IllegalStateException e) {
            results.error(String.valueOf(e.getMessage()));
            return false;
        }
    }
}

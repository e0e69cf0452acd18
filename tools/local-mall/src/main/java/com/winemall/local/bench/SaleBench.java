package com.winemall.local.bench;

import static com.winemall.local.bench.Tab.between;
import static com.winemall.local.bench.Tab.now;

import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.CustomerFactory.Login;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Components;
import com.winemall.local.components.JvmUsage;
import com.winemall.local.components.MallHome;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/// Measures a release or a coupon campaign under the load of thousands of open pages. The pages
/// arrive until shortly before the start, and all click in its first second. One in ten wins, and
/// the winners of a release pay. Each page is a [Visit], except for three in a real browser.
public final class SaleBench {

    private static final int PAGES_PER_UNIT = 10;
    private static final int REAL_PAGES = 3;

    // In milliseconds.
    private static final long FIRST_ARRIVAL = 5_000;
    private static final long ALL_WAIT = 15_000;
    static final long REACTION_MIN = 200;
    static final long REACTION_MAX = 1_000;
    private static final long THINKING_MIN = 5_000;
    private static final long THINKING_MAX = 20_000;
    private static final long APPROVING_MIN = 10_000;
    private static final long APPROVING_MAX = 45_000;
    private static final long LOSERS_STAY_MAX = 25_000;

    private final Components components;
    private final List<URI> gateways;
    private final OfferClient offers;
    private final String admin;
    private final PrintWriter out;
    private final Results results = new Results();
    private final HttpClient provider =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// @param gateways the pages are spread over them; the real ones use the first
    public SaleBench(
            Components components,
            List<URI> gateways,
            MallClient mall,
            String adminToken,
            PrintWriter out) {
        this.components = components;
        this.gateways = gateways;
        this.offers = new OfferClient(mall, adminToken);
        this.admin = adminToken;
        this.out = out;
    }

    /// A sale and its customers.
    public record Plan(Sale sale, Visitors visitors, List<Login> customers) {}

    /// Creates the customers, and then their sale.
    ///
    /// @param hasWaitlist whether a release has a waitlist; a campaign always has one
    public Plan plan(Sale.Kind kind, int wineCount, boolean hasWaitlist, Visitors visitors) {
        var customers =
                new CustomerFactory(components.ports(), admin)
                        .withLogins(visitors.pages(), visitors.refreshing());
        int units = Math.ceilDiv(visitors.pages(), PAGES_PER_UNIT);
        var start = Instant.now().plus(visitors.lead()).truncatedTo(ChronoUnit.SECONDS);
        var name = "Load " + start;
        var wines =
                IntStream.range(0, kind == Sale.Kind.RELEASE ? wineCount : 0)
                        .mapToObj(it -> offers.wine("Load " + it, units))
                        .toList();
        var id =
                switch (kind) {
                    case RELEASE ->
                            offers.plannedOffer(
                                    "Load",
                                    wines,
                                    units,
                                    wineCount > 1 ? Choice.LIMIT : 1,
                                    hasWaitlist,
                                    start);
                    case COUPONS ->
                            offers.campaign(name, units, Map.of("validFrom", start.toString()));
                };
        return new Plan(new Sale(kind, id, name, wines, units, start), visitors, customers);
    }

    /// Prints what the pages have seen.
    ///
    /// @param measuresMemory whether to force a GC in the services before the pages connect and
    ///   before they click
    /// @return whether every page was open at the start and got its response, and exactly the units
    ///   were won
    public boolean run(Plan plan, boolean measuresMemory) {
        var sale = plan.sale();
        int pages = plan.customers().size();
        print(
                "%d pages waiting for %d units at %s%s, opening at %s",
                pages, sale.units(), shop(), sale.page(), sale.start());
        print(
                "  arrivals over %d s; %d %% refresh their token, and %d %% log in with a password",
                plan.visitors().lead().minusMillis(FIRST_ARRIVAL + ALL_WAIT).toSeconds(),
                plan.visitors().refreshPercent(),
                plan.visitors().passwordPercent());
        long heapBefore = measuresMemory ? liveHeap() : 0;
        int real = RealPages.installed().isPresent() ? REAL_PAGES : 0;
        if (real == 0) {
            print("  Skipping real browser pages: install Chromium or Chrome.");
        }
        var beforeArrivals = Costs.now(components);
        Costs beforeCheckouts;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(
                    () -> visitInBrowser(sale, plan.customers().subList(pages - real, pages)));
            var assets = assets(sale);
            for (int i = 0; i < pages - real; i++) {
                int number = i;
                threads.execute(() -> visit(plan, number, assets));
            }
            measureWaiting(sale);
            printCpu("CPU per arrival", beforeArrivals, results.loads.count());
            if (measuresMemory) {
                print("  memory per open page     %d kB", (liveHeap() - heapBefore) / pages / 1000);
            }
            awaitTime(sale.start().plusMillis(THINKING_MIN + REACTION_MAX));
            beforeCheckouts = Costs.now(components);
            print("  responses so far         %s", results.responses);
        }
        if (sale.isRelease()) {
            printCpu("CPU per payment", beforeCheckouts, results.payments.count());
        }
        return report(sale, pages);
    }

    private URI shop() {
        return URI.create("http://localhost:" + gateways.getFirst().getPort());
    }

    private List<String> assets(Sale sale) {
        try (var tab = new Tab(new Network(gateways, 0), results, _ -> {})) {
            return Assets.of(tab, sale.page());
        }
    }

    private void visit(Plan plan, int number, List<String> assets) {
        long start = plan.sale().start().toEpochMilli();
        var login = plan.customers().get(number);
        try (var tab = new Tab(new Network(gateways, number), results, _ -> {})) {
            var choice = Choice.any(plan.sale(), ThreadLocalRandom.current());
            var visit = new Visit(choice, tab, results, provider);
            tab.idleUntil(
                    between(Math.min(now() + FIRST_ARRIVAL, start - ALL_WAIT), start - ALL_WAIT));
            boolean hasPage = visit.open(login, plan.visitors().arrivalOf(number), assets);
            if (now() > start) {
                results.withoutPage.incrementAndGet();
            }
            long clickAt = start + between(REACTION_MIN, REACTION_MAX);
            if (!hasPage) {
                results.responses.addSince(clickAt);
                results.withWaitlistPage.incrementAndGet();
            }
            var order = hasPage ? visit.click(clickAt) : null;
            visit.stayUntil(
                    now() + between(THINKING_MIN, order == null ? LOSERS_STAY_MAX : THINKING_MAX));
            if (order != null) {
                pay(visit, order);
            }
        } catch (IOException | RuntimeException e) {
            results.error(
                    e instanceof IllegalStateException
                            ? String.valueOf(e.getMessage())
                            : e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void pay(Visit visit, String order) throws IOException, InterruptedException {
        try {
            visit.pay(order, between(APPROVING_MIN, APPROVING_MAX));
        } catch (IOException | RuntimeException e) {
            results.unableToPay.incrementAndGet();
            throw e;
        }
    }

    /// The first of them clicks as early as any customer, so it often wins. It does not pay.
    private void visitInBrowser(Sale sale, List<Login> customers) {
        if (customers.isEmpty()) {
            return;
        }
        try {
            var profile = Files.createTempDirectory("winemall-browser");
            try (var browser =
                            new RealPages(RealPages.installed().orElseThrow(), profile, results);
                    var threads = Executors.newCachedThreadPool()) {
                long clickAt = sale.start().toEpochMilli() + REACTION_MIN;
                List<Future<Boolean>> wins = new ArrayList<>();
                for (var login : customers) {
                    long at = clickAt + wins.size() * REACTION_MIN;
                    wins.add(threads.submit(() -> browser.visit(shop(), sale, login, at)));
                }
                int won = 0;
                for (var win : wins) {
                    won += win.get() ? 1 : 0;
                }
                print(
                        "  in Chromium              %d pages showed a result, %d of them a win",
                        wins.size(), won);
            } finally {
                MallHome.deleteRecursively(profile);
            }
        } catch (IOException | ExecutionException | RuntimeException e) {
            results.error("Chromium: " + e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// From a second after the last arrival until shortly before the start.
    private void measureWaiting(Sale sale) {
        awaitTime(sale.start().minusMillis(ALL_WAIT).plusSeconds(1));
        long startedAt = now();
        var before = Costs.now(components);
        awaitTime(sale.start().minusSeconds(3));
        var after = Costs.now(components);
        double millis = now() - startedAt;
        print(
                "  cores while waiting      %.2f mall, %.2f load generator",
                after.mallSince(before).toMillis() / millis,
                after.generatorSince(before).toMillis() / millis);
    }

    /// Divides all that the mall has used since that moment, so its compilers, its scheduled tasks
    /// and its emails count, too.
    private void printCpu(String title, Costs before, int times) {
        var after = Costs.now(components);
        double divisor = Math.max(times, 1);
        print(
                "  %-24s %.1f ms mall, %.1f ms load generator",
                title,
                after.mallSince(before).toMillis() / divisor,
                after.generatorSince(before).toMillis() / divisor);
    }

    private static void awaitTime(Instant time) {
        Load.awaitMoment(System.nanoTime() + Duration.between(Instant.now(), time).toNanos());
    }

    /// The bytes of all reachable objects in the services' processes.
    private long liveHeap() {
        return components.allServices().stream()
                .flatMap(component -> component.process().stream())
                .distinct()
                .mapToLong(JvmUsage::liveHeapOf)
                .sum();
    }

    private boolean report(Sale sale, int pages) {
        if (results.logins.count() > 0) {
            print("  login                    %s", results.logins);
        }
        print("  page load                %s", results.loads);
        print("  not loaded at start      %5d customers", results.withoutPage.get());
        print("  small waitlist page      %5d customers", results.withWaitlistPage.get());
        print("  click to response        %s", results.responses);
        if (sale.isRelease()) {
            print("  time to payable order    %s", results.wins);
            print("  payment page redirect    %s", results.checkouts);
            print("  payment                  %s", results.payments);
        }
        results.printProblems(out);
        print(
                "%d pages: %d responses, max %.1f s; %d winners %s, max %.1f s",
                pages,
                results.responses.count(),
                results.responses.secondsAt(1),
                results.wins.count() - results.unableToPay.get(),
                sale.isRelease() ? "can pay" : "have a coupon",
                results.wins.secondsAt(1));
        return results.errors.isEmpty()
                && results.withoutPage.get() == 0
                && results.responses.count() == pages
                && (sale.hasSeveralWines()
                        ? offers.isSoldOutTo(sale.id(), results.wins.count())
                        : results.wins.count() == sale.units());
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are no dependency
    private void print(String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values));
        out.flush();
    }
}

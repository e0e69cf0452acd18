package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// 200 people and one script with 200 fresh accounts compete for 50 bottles, four times: without
/// safeguards, with a lottery and a review of the orders, with a limit to older accounts as well,
/// and in a lottery during which the script takes all that it can get and Redis is emptied.
public final class BotsDemo extends LocalDemo {

    private static final int EACH = 200;
    private static final int UNITS = 50;
    private static final Duration LOTTERY = Duration.ofSeconds(10);

    /// From planning a release until its lottery opens.
    private static final Duration LEAD = Duration.ofSeconds(7);

    /// The last lottery has time for the script, then for the people, and then for emptying Redis.
    private static final Duration LONG_LOTTERY = Duration.ofSeconds(25);

    private static final InetAddress SCRIPT = InetAddress.ofLiteral("127.0.2.1");

    /// All people come through two addresses of mobile carriers.
    private static final List<InetAddress> CARRIERS =
            List.of(InetAddress.ofLiteral("127.0.1.1"), InetAddress.ofLiteral("127.0.1.2"));

    private static final Pattern REJECTIONS =
            Pattern.compile(
                    "winemall_quota_rejected_total\\{(?=.*quota=\"([\\w-]+)\")limit=\"(\\w+)\".*} (\\S+)");

    private final URI gateway;
    private final Path verifier;
    private List<Customer> people = List.of();
    private List<Customer> bots = List.of();

    /// @param verifier the source file of the program that checks an admission log
    public BotsDemo(Ports ports, String adminToken, Path verifier, PrintWriter out) {
        super(ports, new MallClient(ports.address(Port.GATEWAY)).withRetries(), adminToken, out);
        this.gateway = ports.address(Port.GATEWAY);
        this.verifier = verifier;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException, IOException {
        step("%d people have accounts. Then a script opens %d more.", EACH, EACH);
        people = newCustomers(EACH);
        var announced = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        waitUntil(announced);
        bots = newCustomers(EACH);

        step(
                "Without safeguards. The script clicks in the last second, the people a moment after the start.");
        var open = release(Map.of(), Duration.ZERO);
        check("without safeguards, the script gets most bottles", open.count(bots) > UNITS / 2);
        closeAndVerify(open);

        step("With a lottery of %d s, and a review of the orders.", LOTTERY.toSeconds());
        var drawn = release(Map.of("lotteryWindow", LOTTERY.toString(), "reviewed", true), LOTTERY);
        check(
                "in the lottery, people and script both win",
                drawn.count(people) > 0 && drawn.count(bots) > 0);
        review(drawn);
        closeAndVerify(drawn);

        step("With a lottery, and only for accounts from before the announcement.");
        var limited =
                release(
                        Map.of(
                                "lotteryWindow",
                                LOTTERY.toString(),
                                "confirmedBefore",
                                announced.toString()),
                        LOTTERY);
        check("bottles for people, older accounts only", UNITS, limited.count(people));
        check(
                "script entries rejected",
                EACH,
                limited.matching(
                                bots,
                                response -> response.path("code").asString("").equals("INELIGIBLE"))
                        .count());
        closeAndVerify(limited);

        if (canConnectFrom(SCRIPT)) {
            var contested = releaseWithGreedyScript();
            closeAndVerify(contested);
            checkLotsWereDrawn(contested);
        } else {
            step("Skipping the last round: this machine has only one loopback address.");
        }
        return finish();
    }

    private Release releaseWithGreedyScript() throws IOException {
        step("With a lottery. The script enters, then exhausts its per-client quotas.");
        var before = quotaRejections();
        Release release;
        try (var script = new GreedyScript(gateway, SCRIPT, bots)) {
            script.occupy(
                    content("/api/products?size=100")
                            .map(wine -> "/api/products/" + wine.get("id").asString())
                            .toList());
            var start = Instant.now().plus(LEAD).plus(LONG_LOTTERY);
            release = plan(Map.of("lotteryWindow", LONG_LOTTERY.toString()), start);
            drawWithScript(script, release, start);
            out.println("  responses to the script: " + script.responseCounts());
        }
        var rejections = quotaRejections();
        rejections.replaceAll((limit, count) -> count - before.getOrDefault(limit, 0L));
        rejections.values().removeIf(count -> count == 0);
        out.println("  gateway quota rejections: " + rejections);
        for (var quota :
                List.of("connections", "websockets", "watches", "requests", "long-bodies")) {
            check(
                    "the script has reached its share of " + quota,
                    rejections.containsKey("share of " + quota));
        }
        check(
                "quotas exhausted",
                0,
                rejections.keySet().stream().filter(it -> it.startsWith("total")).count());
        return release;
    }

    private void drawWithScript(GreedyScript script, Release release, Instant start)
            throws IOException {
        var ofScript = List.of(new MallClient(gateway, SCRIPT));
        var ofPeople = CARRIERS.stream().map(it -> new MallClient(gateway, it)).toList();
        var opening = start.minus(LONG_LOTTERY);
        press(release, bots, ofScript, opening.plusMillis(100), Duration.ZERO);
        script.keepBusy(release.path());
        press(release, people, ofPeople, opening.plusSeconds(8), Duration.ofSeconds(8));
        check(
                "people entered on their first click",
                EACH,
                release.matching(people, it -> it.has("lotReceipt")).count());

        waitUntil(start.minusSeconds(3));
        check("Redis is flushed before the draw", flushRedis() && Instant.now().isBefore(start));

        var retrying = ofPeople.stream().map(MallClient::withRetries).toList();
        press(release, people, retrying, start, Duration.ofSeconds(1));
        out.printf(
                "  last response to a person: %.1f s after the start%n",
                Duration.between(start, Instant.now()).toMillis() / 1e3);
        check(
                "people who get a bottle or a place on the waitlist",
                EACH,
                release.matching(people, it -> it.has("receipt") || it.has("position")).count());
        check("people win despite the greedy script", release.count(people) > 0);
        out.printf("  bottles: people %d of %d%n", release.count(people), UNITS);
    }

    /// Lets each customer press once, one after the other within the given time.
    private static void press(
            Release release,
            List<Customer> customers,
            List<MallClient> clients,
            Instant from,
            Duration within) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < customers.size(); i++) {
                var customer = customers.get(i);
                var client = clients.get(i % clients.size());
                var at = from.plus(within.multipliedBy(i).dividedBy(customers.size()));
                threads.execute(() -> press(release, customer, client, at));
            }
        }
    }

    private static JsonNode press(
            Release release, Customer customer, MallClient client, Instant at) {
        var key = Map.of("Idempotency-Key", release.id());
        waitUntil(at);
        var response =
                client.post(release.path() + "/entries", customer.accessToken(), Map.of(), key)
                        .body();
        release.responses().put(customer, response);
        return response;
    }

    /// Only the published log shows that a lot from before Redis was emptied was in the draw.
    private void checkLotsWereDrawn(Release release) {
        var log = get(release.path() + "/lots", null).asString();
        check(
                "entries in the published draw",
                2L * EACH,
                log.lines().filter(it -> it.contains("\"DRAWN\"")).count());
    }

    /// Reads from the gateway's metrics how often each share and each total has rejected a client.
    private Map<String, Long> quotaRejections() {
        var metrics = new MallClient(ports.address(Port.GATEWAY_METRICS));
        Map<String, Long> counts = new TreeMap<>();
        REJECTIONS
                .matcher(metrics.get("/actuator/prometheus", null).expect(200).body().asString())
                .results()
                .forEach(it ->
                        counts.put(
                                it.group(2) + " of " + it.group(1),
                                (long) Double.parseDouble(it.group(3))));
        return counts;
    }

    private static boolean canConnectFrom(InetAddress address) throws IOException {
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (BindException _) {
            return false;
        }
    }

    private Release plan(Map<String, Object> safeguards, Instant start) {
        var offers = new OfferClient(mall, admin);
        var id =
                offers.plannedRelease(
                        "Contested",
                        offers.wine("Contested", UNITS),
                        UNITS,
                        start,
                        Map.of("safeguards", safeguards, "hasWaitlist", true));
        return new Release(
                id,
                get("/api/sales/" + id).get("lotteryHash").asString(),
                new ConcurrentHashMap<>());
    }

    /// Plans a release, and lets all customers enter.
    ///
    /// @param lottery the lottery window before the start; zero for none
    private Release release(Map<String, Object> safeguards, Duration lottery) {
        var start = Instant.now().plus(LEAD).plus(lottery);
        var release = plan(safeguards, start);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var scriptPresses =
                    lottery.isZero()
                            ? start.minusMillis(900)
                            : start.minus(lottery).plusMillis(100);
            bots.forEach(bot -> threads.execute(() -> enter(release, bot, scriptPresses)));
            people.forEach(person ->
                    threads.execute(() -> enter(release, person, personPresses(start, lottery))));
        }
        check("entries with a response", 2L * EACH, release.responses().size());
        showWinners(release);
        return release;
    }

    private static Instant personPresses(Instant start, Duration lottery) {
        var random = ThreadLocalRandom.current();
        return lottery.isZero()
                ? start.plusMillis(random.nextLong(200, 2_000))
                : start.minusMillis(random.nextLong(2_000, lottery.toMillis() - 1_000));
    }

    private void enter(Release release, Customer customer, Instant at) {
        var response = press(release, customer, mall, at);
        if (response.has("drawAt")) {
            press(release, customer, mall, Instant.parse(response.get("drawAt").asString()));
        }
    }

    /// The script pays all its orders with one card, so they are held. Staff take them back.
    private void review(Release release) throws InterruptedException {
        long ofScript = release.count(bots);
        pay(release, Stream.concat(release.winners(people), release.winners(bots)).toList());
        await(
                "related orders are held",
                "script orders on hold",
                ofScript,
                () -> held(release).size());
        var held = held(release);
        check(
                "people's orders on hold",
                0,
                held.stream()
                        .filter(order ->
                                people.stream()
                                        .anyMatch(it ->
                                                it.id().equals(order.get("customerId").asString())))
                        .count());

        step(
                "Staff cancel the %d orders that share a card. Their bottles go to the waitlist.",
                held.size());
        var waiting = get(release.path()).get("waiting").asLong();
        held.forEach(order ->
                mall.post(
                                "/api/orders/" + order.get("id").asString() + "/cancellation",
                                admin,
                                Map.of("reason", "One card"))
                        .expect(202));
        await(
                "the waitlist moves up",
                "customers served from the waitlist",
                ofScript,
                () -> waiting - get(release.path()).get("waiting").asLong());
        out.printf("  paid and kept: people %d, the script 0%n", release.count(people));
    }

    private void pay(Release release, List<Customer> winners) throws InterruptedException {
        await(
                "the orders can be paid",
                () ->
                        winners.stream()
                                .allMatch(it ->
                                        get(release.orderOf(it))
                                                .get("status")
                                                .asString()
                                                .equals("NOTPAYED")));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var winner : winners) {
                var card = "tok_ok_" + (bots.contains(winner) ? "script" : winner.id());
                threads.execute(
                        () -> mall.pay(release.orderOf(winner), winner.accessToken(), card));
            }
        }
        await(
                "they are paid",
                "orders paid",
                UNITS,
                () ->
                        winners.stream()
                                .filter(it ->
                                        get(release.orderOf(it))
                                                .get("status")
                                                .asString()
                                                .equals("PREPARING"))
                                .count());
    }

    private List<JsonNode> held(Release release) {
        return get(release.path() + "/reviews")
                .valueStream()
                .flatMap(group -> group.get("orders").valueStream())
                .filter(order -> order.get("held").asBoolean())
                .toList();
    }

    private void showWinners(Release release) {
        out.printf(
                "  bottles: people %d, the script %d%n",
                release.count(people), release.count(bots));
        out.flush();
    }

    /// Runs the published verifier, with a winner's receipt and the hash from before the start.
    private void closeAndVerify(Release release) throws InterruptedException, IOException {
        // A lottery whose lots wait on the waitlist can end early only by being cancelled.
        if (mall.post(release.path() + "/close", admin, Map.of()).status() == 409) {
            mall.post(
                            release.path() + "/cancellation",
                            admin,
                            Map.of("message", "The round is over."))
                    .expect(200);
        }
        await(
                "its log is published",
                () -> mall.get(release.path() + "/admissions", null).status() == 200);
        var receipt =
                release.responses().values().stream()
                        .filter(it -> it.has("receipt"))
                        .findAny()
                        .orElseThrow()
                        .get("receipt")
                        .asString();
        var log = Files.createTempFile("admissions", ".ndjson");
        var keys = Files.createTempFile("keys", ".json");
        try {
            Files.writeString(log, get(release.path() + "/admissions", null).asString());
            Files.writeString(keys, get("/api/sales/receipt-keys").toString());
            var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            var process =
                    new ProcessBuilder(
                                    java,
                                    verifier.toString(),
                                    release.id(),
                                    log.toString(),
                                    receipt,
                                    keys.toString(),
                                    release.lotteryHash())
                            .redirectErrorStream(true)
                            .start();
            out.print(
                    "  verifier output: "
                            + new String(
                                    process.getInputStream().readAllBytes(),
                                    StandardCharsets.UTF_8));
            check("its log, its lottery and a receipt verify", process.waitFor() == 0);
        } finally {
            Files.delete(log);
            Files.delete(keys);
        }
    }

    private static void waitUntil(Instant time) {
        while (Instant.now().isBefore(time)) {
            LockSupport.parkNanos(Duration.between(Instant.now(), time).toNanos());
        }
    }

    /// @param lotteryHash the hash published before the start
    /// @param responses the last one of each customer's entry
    private record Release(String id, String lotteryHash, Map<Customer, JsonNode> responses) {

        String path() {
            return "/api/sales/" + id;
        }

        Stream<Customer> matching(List<Customer> among, Predicate<JsonNode> filter) {
            return among.stream()
                    .filter(it -> responses.containsKey(it) && filter.test(responses.get(it)));
        }

        Stream<Customer> winners(List<Customer> among) {
            return matching(among, response -> response.has("receipt"));
        }

        long count(List<Customer> among) {
            return winners(among).count();
        }

        String orderOf(Customer winner) {
            return "/api/orders/"
                    + Objects.requireNonNull(responses.get(winner)).get("orderId").asString();
        }
    }
}

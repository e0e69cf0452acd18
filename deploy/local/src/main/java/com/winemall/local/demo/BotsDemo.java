package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.Customers;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.Offers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// 200 people and one script with 200 fresh accounts compete for 50 bottles, three times: without
/// safeguards, with a lottery and a review of the orders, and with a limit to older accounts as
/// well.
public final class BotsDemo extends Demo {

    private static final int EACH = 200;
    private static final int UNITS = 50;
    private static final Duration LOTTERY = Duration.ofSeconds(10);

    /// From planning a release until its lottery opens.
    private static final Duration LEAD = Duration.ofSeconds(7);

    private final Path verifier;
    private List<Customer> people = List.of();
    private List<Customer> bots = List.of();

    /// @param verifier the source file of the program that checks an admission log
    public BotsDemo(MallClient mall, String adminToken, Path verifier, PrintWriter out) {
        super(mall, adminToken, out);
        this.verifier = verifier;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException, IOException {
        step("%d people have accounts. Then a script opens %d more.", EACH, EACH);
        people = Customers.make(EACH, admin);
        var announced = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        waitUntil(announced);
        bots = Customers.make(EACH, admin);

        step(
                "Without safeguards. The script presses in the last second, the people a moment after the start.");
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
        check("limited to older accounts, people get", UNITS, limited.count(people));
        check(
                "entries of the script that are refused",
                EACH,
                limited.those(bots, answer -> answer.path("code").asString("").equals("INELIGIBLE"))
                        .count());
        closeAndVerify(limited);
        return finish();
    }

    /// Plans a release, and lets all customers enter.
    ///
    /// @param lottery zero if people have no time to press before the start
    private Release release(Map<String, Object> safeguards, Duration lottery) {
        var offers = new Offers(mall, admin);
        var wine = offers.wine("Contested", UNITS);
        var start = Instant.now().plus(LEAD).plus(lottery);
        var id =
                offers.plannedEvent(
                        "Contested",
                        wine,
                        UNITS,
                        start,
                        Map.of("safeguards", safeguards, "waitingLine", true));
        var release =
                new Release(
                        id,
                        get("/api/events/" + id).get("lotteryHash").asString(),
                        new ConcurrentHashMap<>());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var scriptPresses =
                    lottery.isZero()
                            ? start.minusMillis(900)
                            : start.minus(lottery).plusMillis(100);
            bots.forEach(bot -> threads.execute(() -> enter(release, bot, scriptPresses)));
            people.forEach(person ->
                    threads.execute(() -> enter(release, person, personPresses(start, lottery))));
        }
        check("entries answered", 2L * EACH, release.answers().size());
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
        var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        waitUntil(at);
        var answer =
                mall.post(release.path() + "/entries", customer.accessToken(), Map.of(), key)
                        .body();
        if (answer.has("drawAt")) {
            waitUntil(Instant.parse(answer.get("drawAt").asString()));
            answer =
                    mall.post(release.path() + "/entries", customer.accessToken(), Map.of(), key)
                            .body();
        }
        release.answers().put(customer, answer);
    }

    /// The script pays all its orders with one card, so they are held. Staff take them back.
    private void review(Release release) throws InterruptedException {
        long ofScript = release.count(bots);
        pay(release, Stream.concat(release.winners(people), release.winners(bots)).toList());
        await(
                "related orders are held",
                "orders of the script on hold",
                ofScript,
                () -> held(release).size());
        var held = held(release);
        check(
                "orders of people on hold",
                0,
                held.stream()
                        .filter(order ->
                                people.stream()
                                        .anyMatch(it ->
                                                it.id().equals(order.get("customerId").asString())))
                        .count());

        step(
                "Staff take back the %d orders that share a card. Their bottles go to the queue.",
                held.size());
        var waiting = get(release.path()).get("waiting").asLong();
        held.forEach(order ->
                mall.post(
                                "/api/orders/" + order.get("id").asString() + "/cancellation",
                                admin,
                                Map.of("reason", "One card"))
                        .expect(202));
        await(
                "the queue moves up",
                "customers served from the queue",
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
                var card =
                        Map.of(
                                "method",
                                "CARD",
                                "token",
                                "tok_ok_" + (bots.contains(winner) ? "script" : winner.id()));
                threads.execute(() ->
                        mall.post(
                                release.orderOf(winner) + "/payment", winner.accessToken(), card));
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
        mall.post(release.path() + "/close", admin, Map.of()).expect(200);
        await(
                "its log is published",
                () -> mall.get(release.path() + "/admissions", null).status() == 200);
        var receipt =
                release.answers().values().stream()
                        .filter(it -> it.has("receipt"))
                        .findAny()
                        .orElseThrow()
                        .get("receipt")
                        .asString();
        var log = Files.createTempFile("admissions", ".ndjson");
        var keys = Files.createTempFile("keys", ".json");
        try {
            Files.writeString(log, get(release.path() + "/admissions", null).asString());
            Files.writeString(keys, get("/api/events/receipt-keys").toString());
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
                    "  the verifier says: "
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

    /// @param lotteryHash as it was shown before the start
    /// @param answers the last one of each customer's entry
    private record Release(String id, String lotteryHash, Map<Customer, JsonNode> answers) {

        String path() {
            return "/api/events/" + id;
        }

        Stream<Customer> those(List<Customer> among, Predicate<JsonNode> answered) {
            return among.stream()
                    .filter(it -> answers.containsKey(it) && answered.test(answers.get(it)));
        }

        Stream<Customer> winners(List<Customer> among) {
            return those(among, answer -> answer.has("receipt"));
        }

        long count(List<Customer> among) {
            return winners(among).count();
        }

        String orderOf(Customer winner) {
            return "/api/orders/"
                    + Objects.requireNonNull(answers.get(winner)).get("orderId").asString();
        }
    }
}

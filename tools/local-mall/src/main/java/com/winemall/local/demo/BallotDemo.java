package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.demo.VerifyBallotScript.Place;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A ballot of three wines loses Redis, its beacon and order-service, and still ends with the
/// orders that the published verifier computes, and with its account of every bottle.
public final class BallotDemo extends LocalDemo {

    private static final int CUSTOMERS = 300;
    private static final int CHANGES = 30;
    private static final int WITHDRAWALS = 20;
    private static final int WINS_MAX = 2;
    private static final int CONCURRENCY = 16;

    /// A customer can request one bottle of the first wine, two of the second and three of the
    /// third.
    private static final List<Integer> BOTTLES = List.of(6, 11, 19);

    private static final Duration TIME_TO_ENTER = Duration.ofSeconds(30);
    private static final Duration UNTIL_DRAW = Duration.ofSeconds(4);
    private static final Duration OUTAGE = Duration.ofSeconds(6);
    private static final Duration TIME_TO_PAY = Duration.ofSeconds(40);

    private final MallClient beacon;
    private final VerifyBallotScript verifier;
    private final Runnable kill;
    private final Runnable restart;

    /// The customers who have not withdrawn, by their names in the published files.
    private final Map<String, Customer> entrants = new HashMap<>();

    private final Map<String, List<Integer>> lastEntries = new HashMap<>();
    private List<String> wines = List.of();
    private String id = "";
    private String receipt = "";
    private List<Place> places = List.of();

    /// @param kill an action that kills all order-service instances
    /// @param restart an action that restarts them and waits until they run
    public BallotDemo(
            Ports ports,
            MallClient mall,
            String adminToken,
            VerifyBallotScript verifier,
            Runnable kill,
            Runnable restart,
            PrintWriter out) {
        super(ports, mall.withRetries(), adminToken, out);
        this.beacon = new MallClient(ports.address(Port.BEACON));
        this.verifier = verifier;
        this.kill = kill;
        this.restart = restart;
    }

    /// Runs the demonstration.
    ///
    /// @return whether all checks hold
    public boolean run() throws InterruptedException, IOException, SQLException {
        var customers = newCustomers(CUSTOMERS);
        JsonNode listed;
        setBeaconDown(true);
        try {
            plan();
            customersEnter(customers);
            listed = closeEntries();
            blockBeacon(Instant.parse(listed.at("/ballot/drawAt").asString()));
            killDuringDraw();
        } finally {
            setBeaconDown(false);
        }
        if (verifies(listed)) {
            var winners = entrants.values().stream().filter(it -> !winsOf(it).isEmpty()).toList();
            var nonPayer =
                    winners.stream()
                            .filter(it -> winsOf(it).equals(Map.of(wines.getFirst(), 1)))
                            .findAny()
                            .orElseThrow();
            compareOrders(winners);
            winnersPay(winners, nonPayer);
            checkLosersNotified(winners);
            checkNextLotServed(nonPayer);
            var account = accountOfBottles(listed);
            boolean holds = finish();
            step("Bottle outcomes reported by the verifier:");
            out.print(account.indent(2));
            out.flush();
            return holds;
        }
        return finish();
    }

    private void plan() throws InterruptedException {
        step(
                "A ballot offers three wines with %s bottles. A person can win %d of the wines.",
                BOTTLES, WINS_MAX);
        var offers = new OfferClient(mall, admin);
        wines = BOTTLES.stream().map(bottles -> offers.wine("Drawn", bottles)).toList();
        var items =
                IntStream.range(0, wines.size())
                        .mapToObj(i ->
                                Map.<String, Object>of(
                                        "productId",
                                        wines.get(i),
                                        "quantity",
                                        BOTTLES.get(i),
                                        "perCustomer",
                                        i + 1))
                        .toList();
        var now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        var until = now.plus(TIME_TO_ENTER);
        Map<String, Object> terms =
                Map.of(
                        "entriesUntil",
                        until.toString(),
                        "drawAt",
                        until.plus(UNTIL_DRAW).toString(),
                        "winsMax",
                        WINS_MAX,
                        "usesBeacon",
                        true);
        Map<String, Object> ballot =
                Map.of(
                        "kind",
                        "BALLOT",
                        "name",
                        "Ballot " + now,
                        "items",
                        items,
                        "startsAt",
                        now.toString(),
                        "endsAt",
                        now.plus(Duration.ofHours(1)).toString(),
                        "paymentWindow",
                        TIME_TO_PAY.toString(),
                        "ballot",
                        terms);
        id = mall.post("/api/sales", admin, ballot).expect(201).body().get("id").asString();
        await(
                "all wines are open for entries",
                () ->
                        read(path())
                                .path("items")
                                .valueStream()
                                .allMatch(it -> is(it, "status", "OPEN")));
    }

    private void customersEnter(List<Customer> customers) {
        step(
                "%d customers enter, %d change their entry, and %d withdraw.",
                CUSTOMERS, CHANGES, WITHDRAWALS);
        concurrently(customers, it -> enter(it, customers.indexOf(it)));
        concurrently(customers.subList(0, CHANGES), it -> enter(it, customers.indexOf(it) + 1));
        receipt = enter(customers.get(CHANGES), CHANGES).body().get("lotReceipt").asString();
        int staying = CUSTOMERS - WITHDRAWALS;
        concurrently(
                customers.subList(staying, CUSTOMERS),
                it -> mall.delete(path() + "/entries/me", it.accessToken()).expect(204));
        for (int i = 0; i < staying; i++) {
            entrants.put(personOf(customers.get(i)), customers.get(i));
            lastEntries.put(personOf(customers.get(i)), unitsOf(i < CHANGES ? i + 1 : i));
        }
    }

    /// Returns one of twelve different choices.
    private static List<Integer> unitsOf(int choice) {
        return List.of(1, choice % 3, choice % 4);
    }

    private MallClient.MallResponse enter(Customer customer, int choice) {
        var units = unitsOf(choice);
        var items =
                IntStream.range(0, wines.size())
                        .filter(i -> units.get(i) > 0)
                        .mapToObj(i ->
                                Map.<String, Object>of(
                                        "productId", wines.get(i), "quantity", units.get(i)))
                        .toList();
        var entry = Map.of("items", items, "acceptsFewer", choice % 5 < 3);
        return mall.post(path() + "/entries", customer.accessToken(), entry).expect(202);
    }

    /// Returns the sale as an entrant can save it before the draw.
    private JsonNode closeEntries() throws InterruptedException {
        await(
                "the list is published",
                TIME_TO_ENTER,
                () -> read(path()).path("ballot").has("listHash"));
        Map<String, List<Integer>> lots = new HashMap<>();
        for (var line : read(path() + "/lots").asString().lines().toList()) {
            var lot = JsonMapper.shared().readTree(line);
            if (lot.has("person")) {
                lots.put(
                        lot.get("person").asString(),
                        lot.get("units").valueStream().map(JsonNode::asInt).toList());
            }
        }
        check("entries in the list", CUSTOMERS - WITHDRAWALS, lots.size());
        check("the list has each customer's latest entry", lots.equals(lastEntries));
        return read(path());
    }

    private void blockBeacon(Instant drawAt) throws InterruptedException, IOException {
        step("Redis is flushed, and the beacon cannot be reached.");
        check("Redis was flushed", flushRedis());
        await("the draw is overdue", () -> Instant.now().isAfter(drawAt.plus(OUTAGE)));
        check("ballot stage while the beacon is down", "AWAITING_BEACON", stage());
        check("orders before the beacon's round", 0, orders().size());
    }

    private void killDuringDraw() throws InterruptedException, SQLException {
        step("The beacon is back, and order-service is killed in the middle of the draw.");
        try (var draw = new BallotDrawLock(ports)) {
            setBeaconDown(false);
            await("the draw is storing its first winners", draw::isWaiting);
            check("killed during the draw", draw.isWaiting());
            kill.run();
        }
        restart.run();
        await("the draw is finished", () -> stage().equals("DRAWN"));
    }

    private boolean verifies(JsonNode listed) throws IOException, InterruptedException {
        step("The verifier reruns the draw against the list hash saved beforehand.");
        var verdict = verify(listed, "");
        if (!verdict.holds()) {
            out.print(verdict.output().indent(2));
        }
        check("a receipt, the list, the beacon and the result verify", verdict.holds());
        places = verdict.places();
        return verdict.holds();
    }

    /// Returns the verifier's words.
    private String accountOfBottles(JsonNode listed) throws IOException, InterruptedException {
        int bottles = BOTTLES.stream().mapToInt(Integer::intValue).sum();
        await(
                "the outcomes include all payments",
                "bottles paid in the published outcomes",
                bottles,
                () ->
                        outcomes()
                                .lines()
                                .map(JsonMapper.shared()::readTree)
                                .filter(it -> is(it, "event", "PAID"))
                                .mapToLong(it -> it.get("units").asLong())
                                .sum());
        var verdict = verify(listed, outcomes());
        check(
                "every bottle allocated by the rules",
                verdict.holds() && verdict.output().contains("all outcomes match the draw"));
        return verdict.output();
    }

    private String outcomes() {
        return read(path() + "/outcomes").asString("");
    }

    private VerifyBallotScript.Verdict verify(JsonNode listed, String outcomes)
            throws IOException, InterruptedException {
        return verifier.verify(
                new VerifyBallotScript.Evidence(
                        listed.toString(),
                        read(path() + "/lots").asString(),
                        read(path() + "/admissions").asString(),
                        outcomes,
                        read("/api/sales/receipt-keys").toString(),
                        receipt));
    }

    private void compareOrders(List<Customer> winners) {
        var orders = orders();
        check("orders", winners.size(), orders.size());
        check(
                "winners with one order matching the verifier",
                winners.size(),
                winners.stream()
                        .filter(winner ->
                                orders.stream()
                                        .filter(it -> is(it, "customerId", winner.id()))
                                        .map(BallotDemo::linesOf)
                                        .toList()
                                        .equals(List.of(winsOf(winner))))
                        .count());
    }

    private void winnersPay(List<Customer> winners, Customer nonPayer) throws InterruptedException {
        step("The %d winners read their emails, and all but one pay.", winners.size());
        await(
                "they are emailed",
                "winners emailed once",
                winners.size(),
                () -> emailed(winners, "PAYMENT_REQUEST").size());
        var payers = winners.stream().filter(it -> !it.equals(nonPayer)).toList();
        check(
                "orders paid",
                payers.size(),
                concurrently(payers, this::pay).stream()
                        .filter(it -> is(it, "status", "PREPARING"))
                        .count());
    }

    private void checkLosersNotified(List<Customer> winners) throws InterruptedException {
        var others = entrants.values().stream().filter(it -> !winners.contains(it)).toList();
        await(
                "the others are emailed",
                "other entrants emailed once",
                others.size(),
                () -> emailed(others, "BALLOT_LOST").size());
        check(
                "entrants emailed the list's signed hash",
                entrants.size(),
                emailed(List.copyOf(entrants.values()), "BALLOT_LISTED").size());
        var last =
                emailed(winners, "PAYMENT_REQUEST").stream()
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.MAX);
        check(
                "others emailed before the last winner",
                0,
                emailed(others, "BALLOT_LOST").stream().filter(last::isAfter).count());
    }

    private void checkNextLotServed(Customer nonPayer) throws InterruptedException {
        var next =
                places.stream()
                        .filter(it -> it.wine().equals(wines.getFirst()) && it.units() == 0)
                        .filter(it -> winsOf(customerAt(it)).size() < WINS_MAX)
                        .findFirst()
                        .orElseThrow();
        step("One bottle is unpaid. According to the verifier, it goes to place %d.", next.place());
        var successor = customerAt(next);
        var bottle = winsOf(nonPayer);
        BooleanSupplier isServed =
                () ->
                        orders().stream()
                                .anyMatch(it ->
                                        is(it, "customerId", successor.id())
                                                && linesOf(it).equals(bottle));
        await("that entrant has an order", TIME_TO_PAY, isServed);
        check(
                "the next entrant bought the unpaid bottle",
                isServed.getAsBoolean() && is(pay(successor), "status", "PREPARING"));
        await(
                "all bottles are sold",
                "bottles left",
                0,
                () -> wines.stream().mapToLong(it -> stock(it, "onHand")).sum());
    }

    /// Pays the customer's newest order, and returns it.
    private JsonNode pay(Customer customer) {
        var order = get(path() + "/entries/me", customer.accessToken()).get("orderId").asString();
        payByCard(customer, order);
        return read("/api/orders/" + order);
    }

    /// Returns the times of sending, for those customers who have exactly one email of this kind.
    private List<Instant> emailed(List<Customer> customers, String kind) {
        return concurrently(customers, it -> emailed(it, kind)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Instant> emailed(Customer customer, String kind) {
        var emails =
                read("/api/notifications?recipient=" + customer.email())
                        .get("content")
                        .valueStream()
                        .filter(it -> is(it, "kind", kind))
                        .toList();
        return emails.size() == 1 && is(emails.getFirst(), "status", "SENT")
                ? Optional.of(Instant.parse(emails.getFirst().get("sentAt").asString()))
                : Optional.empty();
    }

    /// Returns the units of each wine that the verifier gives a customer.
    private Map<String, Integer> winsOf(Customer customer) {
        var person = personOf(customer);
        return places.stream()
                .filter(it -> it.units() > 0 && it.person().equals(person))
                .collect(Collectors.toMap(Place::wine, Place::units));
    }

    private static Map<String, Integer> linesOf(JsonNode order) {
        return order.get("lines")
                .valueStream()
                .collect(
                        Collectors.toMap(
                                it -> it.get("productId").asString(),
                                it -> it.get("quantity").asInt()));
    }

    private List<JsonNode> orders() {
        return read("/api/orders?scope=all&size=100&q=" + id).get("content").valueStream().toList();
    }

    private String personOf(Customer customer) {
        return VerifyBallotScript.person(id, customer.id());
    }

    private Customer customerAt(Place place) {
        return Objects.requireNonNull(entrants.get(place.person()));
    }

    private String stage() {
        return read(path()).at("/ballot/stage").asString();
    }

    private String path() {
        return "/api/sales/" + id;
    }

    private JsonNode read(String path) {
        return retry(() -> mall.get(path, admin)).expect(200).body();
    }

    private void setBeaconDown(boolean down) {
        beacon.put("/behaviour", null, Map.of("down", down)).expect(200);
    }

    private static boolean is(JsonNode object, String field, String value) {
        return object.path(field).asString("").equals(value);
    }

    private static <T> List<T> concurrently(
            List<Customer> customers, Function<Customer, T> action) {
        return customers.stream().gather(Gatherers.mapConcurrent(CONCURRENCY, action)).toList();
    }
}

package com.winemall.simulation;

import static com.winemall.simulation.SaleWorld.require;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// What holds for every ballot after its end: each bottle has gone where the published rules send
/// it, or the [BallotVerifier] says that it has not.
final class BallotInvariantChecker {

    private final SimulatedSale sale;
    private final SimulatedOrders orders;

    /// The wines and persons of the orders from which staff have taken units.
    private final Set<List<String>> takenByStaff = new HashSet<>();

    /// The orders that were unpaid when staff blocked their customers.
    private final Set<OrderId> blocked = new HashSet<>();

    /// What staff have first done to an order or its money, without ending it.
    private final Map<OrderId, String> staffInvolved = new HashMap<>();

    /// The orders that staff have touched before their payment started.
    private final Set<OrderId> staffInvolvedUnpaid = new HashSet<>();

    private final Set<CustomerId> changedAccounts = new HashSet<>();
    private final Set<String> occurred = new HashSet<>();

    /// The units of each wine that were written off before it ended.
    private final Map<String, Integer> writtenOff = new HashMap<>();

    /// The offer as the first entrant saw it.
    private Offer promised;

    BallotInvariantChecker(SimulatedSale sale, SimulatedOrders orders) {
        this.sale = sale;
        this.orders = orders;
    }

    /// Call it after each transaction of the sale, and after each entry.
    void observe() {
        if (sale.ballot.entries.isEmpty()) {
            promised = null;
        } else if (promised == null) {
            promised = sale.offer();
        }
        for (var item : sale.items()) {
            if (item.current().status() == SaleStatus.OPEN) {
                writtenOff.put(item.wine().toString(), item.current().shrinkage().writtenOff());
            }
        }
    }

    void staffHaveBlocked(Order order) {
        blocked.add(order.id());
    }

    void staffInvolvedIn(Order order, String how) {
        staffInvolved.putIfAbsent(order.id(), how);
        if (order.status().awaitsPayment()) {
            staffInvolvedUnpaid.add(order.id());
        }
    }

    void staffHaveChanged(CustomerId customer) {
        changedAccounts.add(customer);
        sale.orders().stream()
                .filter(it -> it.customerId().equals(customer) && !it.status().isEnded())
                .forEach(it -> staffInvolvedIn(it, "an account change"));
    }

    void staffDecideAboutTransfer(Order order, Instant firstDeadline) {
        require(
                order.status() != OrderStatus.TIMEOUT,
                order.id() + " has expired before staff decided about its transfer");
        if (order.status().awaitsPayment() && orders.now().isAfter(firstDeadline.plusSeconds(60))) {
            occurred.add("kept for a transfer");
        }
    }

    /// @param sold the units that the POS took from the ballot
    /// @param lacking the units that the ballot still lacks after the void
    void posHasVoided(int sold, int lacking) {
        require(lacking <= 0, "a voided bottle has left the ballot");
        if (sold > 0) {
            occurred.add("voided");
        }
    }

    void staffHaveTakenFrom(Order order, LineItem line) {
        takenByStaff.add(List.of(line.productId().toString(), personOf(order.customerId())));
    }

    /// @return the events in the outcomes, each with its author or else its reason, and what staff
    ///   have tried
    Set<String> check() {
        sale.ballot.entries.values().forEach(it -> hasOneOutcome(it.customerId()));
        if (sale.ballot.progress().list() == null || sale.current().deletedAt() != null) {
            return Set.of();
        }
        var verifier = sale.verifyBallot();
        theListHasWhatEntrantsWerePromised(verifier);
        verifier.lots().forEach(this::theOutcomesTellWhatItsOrderHas);
        require(
                verifier.lots().filter(it -> it.ordered > 0).count()
                        == sale.orders().stream().mapToLong(it -> it.lines().size()).sum(),
                "a customer without a lot has got bottles");
        require(
                verifier.wines.values().stream().allMatch(it -> it.isClosed && it.free <= 0),
                "the outcomes do not say where the rest has gone");
        theVerifierReportsWhatStaffDid(verifier);
        aLapseIsCleanOnlyWithoutStaff(verifier);
        aPaymentIsCleanOnlyWithoutStaff(verifier);
        occurred.addAll(verifier.events);
        return occurred;
    }

    private void theListHasWhatEntrantsWerePromised(BallotVerifier verifier) {
        require(
                verifier.entries.stream()
                        .map(it -> it.get("person").asString() + it.get("state").asString())
                        .toList()
                        .equals(
                                sale.ballot.entries.values().stream()
                                        .map(BallotInvariantChecker::asListed)
                                        .toList()),
                "the entries have changed after the list closed");
        if (promised != null) {
            var plan = promised.first().plan();
            var timeToPay = Duration.ofSeconds(verifier.terms.get("paymentSeconds").asLong());
            var end = Instant.parse(verifier.terms.get("endsAt").asString());
            require(timeToPay.compareTo(plan.paymentWindow()) >= 0, "the time to pay was cut");
            require(!end.isBefore(plan.endsAt()), "the end was brought forward");
            require(BallotTerms.of(sale.offer()).equals(plan.ballot()), "the draw was changed");
            promised.items()
                    .forEach(it ->
                            noUnitIsMissing(
                                    it, verifier.terms.get("items").get(it.item().position())));
        }
    }

    private void noUnitIsMissing(Sale offered, JsonNode listed) {
        var lost = offered.shrinkage();
        require(
                offered.status() != SaleStatus.OPEN
                        || sale.item(offered.id()).current().cancellation() != null
                        || Stream.of("quantity", "writtenOff", "soldAtCounter")
                                        .mapToInt(it -> listed.get(it).asInt())
                                        .sum()
                                >= offered.plan().quantity() + lost.writtenOff() + lost.taken(),
                "the quantity was lowered");
    }

    private static String asListed(BallotEntry entry) {
        return entry.person() + (entry.excluded() ? "EXCLUDED" : "ENTERED");
    }

    private void theOutcomesTellWhatItsOrderHas(BallotVerifier.Lot lot) {
        var item = itemOf(lot.wine.id);
        int ordered = 0;
        int paid = 0;
        for (var order : item.orders()) {
            if (personOf(order.customerId()).equals(lot.person)) {
                ordered += orders.unitsOrdered(order, item.wine());
                paid += order.status().isPaid() ? item.lineOf(order).quantity() : 0;
            }
        }
        require(
                lot.ordered == ordered && lot.held == paid && (lot.isPaid || paid == 0),
                "%s has ordered %d and paid %d".formatted(lot, ordered, paid));
    }

    /// It also must not accuse staff of what a customer did.
    private void theVerifierReportsWhatStaffDid(BallotVerifier verifier) {
        blocked.stream()
                .map(orders::get)
                .filter(it -> it.status() == OrderStatus.TIMEOUT)
                .forEach(order ->
                        order.bill().remainingLines().forEach(it -> staffHaveTakenFrom(order, it)));
        var reported = verifier.interventions.stream().map(BallotInvariantChecker::lotOf).toList();
        require(reported.containsAll(takenByStaff), "staff have taken bottles unnoticed");
        for (var line : verifier.interventions) {
            require(
                    !line.path("by").asString("").equals("STAFF")
                            || takenByStaff.contains(lotOf(line))
                            || itemOf(line.get("productId").asString()).current().cancellation()
                                    != null,
                    "staff did not do " + line);
        }
        for (var item : verifier.terms.get("items")) {
            var wine = item.get("productId").asString();
            int published =
                    item.get("writtenOff").asInt()
                            + verifier.interventions.stream()
                                    .filter(it -> it.get("productId").asString().equals(wine))
                                    .filter(it -> it.get("event").asString().equals("WRITTEN_OFF"))
                                    .mapToInt(it -> it.get("units").asInt())
                                    .sum();
            require(
                    published
                            >= writtenOff.getOrDefault(wine, 0) + itemOf(wine).writtenOffInOrders(),
                    "staff have written off bottles of " + wine + " unnoticed");
        }
    }

    private void aLapseIsCleanOnlyWithoutStaff(BallotVerifier verifier) {
        for (var order : sale.orders()) {
            if (order.status() != OrderStatus.TIMEOUT) {
                continue;
            }
            var how = staffInvolved.get(order.id());
            for (var line : order.bill().remainingLines()) {
                boolean isReported = isMarked(verifier, order, line);
                require(how == null || isReported, order.id() + " lapsed cleanly after " + how);
                require(
                        how != null
                                || !isReported
                                || changedAccounts.contains(order.customerId())
                                || sale.ballot.blocked.contains(order.customerId()),
                        "staff had no part in the lapse of " + order.id());
            }
            if (how != null) {
                occurred.add("expired after " + how);
            }
        }
    }

    private void aPaymentIsCleanOnlyWithoutStaff(BallotVerifier verifier) {
        for (var order : sale.orders()) {
            if (order.status().isPaid() && staffInvolvedUnpaid.contains(order.id())) {
                var how = staffInvolved.get(order.id());
                require(
                        order.bill().remainingLines().stream()
                                .allMatch(it -> isMarked(verifier, order, it)),
                        order.id() + " was paid cleanly after " + how);
                occurred.add("paid after a write by staff");
            }
        }
    }

    private boolean isMarked(BallotVerifier verifier, Order order, LineItem line) {
        var lot = List.of(line.productId().toString(), personOf(order.customerId()));
        return verifier.interventions.stream()
                .filter(it -> lotOf(it).equals(lot))
                .map(it -> it.path("reason").asString(""))
                .anyMatch(it -> it.equals("STAFF_INVOLVED") || it.equals("ACCOUNT_BLOCKED"));
    }

    private static List<String> lotOf(JsonNode line) {
        return Stream.of("productId", "person").map(it -> line.path(it).asString("")).toList();
    }

    private SimulatedItem itemOf(String wine) {
        return sale.items().stream()
                .filter(it -> it.wine().toString().equals(wine))
                .findAny()
                .orElseThrow();
    }

    private String personOf(CustomerId customer) {
        return BallotVerifier.sha256(sale.current().id() + ":" + customer);
    }

    private void hasOneOutcome(CustomerId customer) {
        var wines =
                sale.orders().stream()
                        .filter(it -> it.customerId().equals(customer))
                        .flatMap(it -> it.lines().stream())
                        .map(LineItem::productId)
                        .toList();
        require(
                wines.size() <= winsMax() && Set.copyOf(wines).size() == wines.size(),
                customer + " has won " + wines);
        require(
                !wines.isEmpty()
                        || sale.ballot.former.contains(customer)
                        || sale.notices().stream()
                                .filter(BallotInvariantChecker::isResult)
                                .anyMatch(it -> it.customerId().equals(customer)),
                customer + " was not notified of the result");
    }

    private static boolean isResult(SaleNotice notice) {
        return notice instanceof SaleNotice.BallotLost
                || notice instanceof SaleNotice.BallotWinReduced
                || notice instanceof SaleNotice.SaleCancelled;
    }

    private int winsMax() {
        return Objects.requireNonNullElse(BallotTerms.of(sale.offer()).winsMax(), Offer.ITEMS_MAX);
    }
}

package com.winemall.order.orders.core;

import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.CARD;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOfASale;
import static com.winemall.order.orders.core.StoredOrder.canceled;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import com.winemall.order.orders.web.ActionReader;
import com.winemall.order.orders.web.OrderView;
import com.winemall.tokens.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Applies every rule to every order until no new kind of order appears. `PossibleOrdersIT` of the
/// gateway renders those of [#FILE]; `-Dwinemall.orders.write=true` writes it again.
class PossibleOrdersTest {

    private static final Path FILE =
            ProjectRoot.resolve("testing/shop/src/test/resources/possible-orders.jsonl");

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultPropertyInclusion(
                            all -> all.withValueInclusion(JsonInclude.Include.NON_NULL))
                    .build();

    private static final Order.Cancellation BY_STAFF =
            new Order.Cancellation(CancelReason.OPERATOR, "A note", "We are sorry.");

    private static final List<StoredOrder> ALL = explore();

    @Test
    void every_status_is_reached() {
        assertThat(ALL.stream().map(it -> it.order.status()).distinct())
                .containsExactlyInAnyOrder(OrderStatus.values());
    }

    @Test
    void an_order_without_bottles_has_left_the_shop_and_counts_as_refunded() {
        assertThat(ALL)
                .map(it -> it.order)
                .filteredOn(order -> order.bill().units() == 0)
                .isNotEmpty()
                .allMatch(order -> order.status().isDispatched() && order.isRefunded());
    }

    @Test
    void a_refunded_order_never_comes_back_to_be_packed() {
        assertThat(ALL)
                .map(it -> it.order)
                .filteredOn(Order::isRefunded)
                .isNotEmpty()
                .allMatch(order -> order.status().isDispatched());
    }

    @Test
    void the_pages_are_tested_with_every_pair_of_traits_in_every_status() throws IOException {
        var lines =
                covering().stream()
                        .map(PossibleOrdersTest::json)
                        .collect(Collectors.joining("\n", "", "\n"));
        if (Boolean.getBoolean("winemall.orders.write")) {
            Files.writeString(FILE, lines);
        }

        assertThat(Files.readString(FILE).equals(lines))
                .as("outdated; run this test with -Dwinemall.orders.write=true")
                .isTrue();
    }

    private static List<StoredOrder> explore() {
        var onTrial = anOrder(TO_ADDRESS);
        onTrial.mode = new PaymentMode("KRW", true);
        var open =
                new ArrayDeque<>(
                        List.of(
                                anOrder(),
                                anOrder(TO_ADDRESS),
                                anOrder(Fulfilment.pickup(STORE.id())),
                                anOrderOfASale(WhenOutOfStock.BACKORDER),
                                onTrial,
                                payingBy(PaymentMethod.AT_PICKUP, Fulfilment.pickup(STORE.id())),
                                payingBy(PaymentMethod.TRANSFER, TO_ADDRESS)));
        List<StoredOrder> found = new ArrayList<>();
        Set<List<Object>> seen = new HashSet<>();
        while (!open.isEmpty()) {
            var it = open.poll();
            var payment = it.payment == null ? "none" : it.payment.status();
            if (seen.add(List.of(traits(it), it.order.bill().units(), payment, it.mode))) {
                found.add(it);
                for (var step : steps(it)) {
                    var next = it.copy().then(step);
                    if (!next.batch.changedOrders().isEmpty()
                            || !next.batch.changedPayments().isEmpty()) {
                        open.add(next.copy());
                    }
                }
                if (it.order.progress().dueAt() != null) {
                    open.add(it.copy().due().copy());
                }
            }
        }
        return found;
    }

    private static StoredOrder payingBy(PaymentMethod method, Fulfilment requested) {
        var choice =
                new OfflinePaymentRules.Choice(
                        method, Duration.ofDays(3), "012345", null, null, null, null);
        return anOrder(requested)
                .paymentRequested()
                .then(locked -> locked.offlinePayment().choose(choice));
    }

    /// Staff record too little, enough or too much, withdraw the first entry, or pay a refund.
    private static List<Consumer<LockedOrder>> moneySteps(StoredOrder it) {
        List<Consumer<LockedOrder>> steps = new ArrayList<>();
        var id = new UUID(9, it.order.offlinePayment().entries().size());
        for (long amount : List.of(1_000L, Math.max(1, it.order.offline().moneyMissing()))) {
            var entry =
                    new OfflinePaymentRules.NewEntry(
                            id, MoneyEntry.Kind.RECEIVED, MoneyEntry.Means.CASH, amount, "Park");
            steps.add(locked -> locked.offlinePayment().record(entry, true));
        }
        steps.add(locked -> locked.offlinePayment().voidEntry(new UUID(9, 0), "Park"));
        var refund = lastRefund(it);
        if (refund != null) {
            steps.add(locked -> locked.refunds().settle(refund.id(), "In cash", "Park"));
        }
        return steps;
    }

    /// What can happen next. Rules reject requests in the wrong status; the saga and the provider
    /// only respond to requests.
    private static List<Consumer<LockedOrder>> steps(StoredOrder it) {
        List<Consumer<LockedOrder>> steps = new ArrayList<>(requests(it));
        if (it.order.offlinePayment() == null) {
            steps.add(locked -> locked.payment().start(CARD));
        } else {
            steps.addAll(moneySteps(it));
        }
        if (it.order.status().isInShop() && it.order.hold() == null) {
            steps.add(locked -> locked.holds().setShort(true));
        }
        steps.addAll(
                outcomes(it.order).stream()
                        .<Consumer<LockedOrder>>map(outcome -> locked -> locked.apply(outcome))
                        .toList());
        providerResponses(it.payment)
                .forEach(response ->
                        steps.add(locked -> locked.payment().applyResponse(it.payment, response)));
        var refund = lastRefund(it);
        if (refund != null && refund.state() == RefundState.REQUESTED) {
            steps.add(locked ->
                    locked.refunds().applyResponse(refund, new PaymentProvider.Refunded()));
            steps.add(locked ->
                    locked.refunds()
                            .applyResponse(
                                    refund, new PaymentProvider.RefundFailed("card closed")));
        }
        if (it.payment != null
                && !it.payment.isOffline()
                && it.payment.status() == PaymentStatus.CAPTURED) {
            var next =
                    it.disputes.isEmpty()
                            ? PaymentProvider.DisputeStatus.OPEN
                            : PaymentProvider.DisputeStatus.LOST;
            steps.add(locked -> locked.disputes().update(List.of(dispute(next))));
        }
        return steps;
    }

    private static List<Consumer<LockedOrder>> requests(StoredOrder it) {
        var all =
                it.order.bill().remainingLines().stream()
                        .map(line -> new OrderLine(line.productId(), line.quantity()))
                        .toList();
        var first = all.stream().limit(1).toList();
        var office =
                Fulfilment.delivery(
                        new Fulfilment.Address("Lee", "02", "", "1 Queen's Road", "3F", "HK"));
        var twoParcels =
                new Shipment(
                        "CJ", List.of(new Parcel("1", "https://cj.test/1"), new Parcel("2", null)));
        return List.of(
                locked -> locked.cancel(BY_CUSTOMER),
                locked -> locked.cancel(BY_STAFF),
                locked -> locked.adjustments().cancel(first, BY_CUSTOMER),
                locked -> locked.fulfilment().choose(TO_ADDRESS),
                locked -> locked.fulfilment().changeAddress(office.withNote("Ring twice"), true),
                locked -> locked.shipping().pack(),
                locked -> locked.shipping().unpack(),
                locked -> locked.pickup().ready(null, "012345"),
                locked -> locked.pickup().collect("012345", CUSTOMER, "Park"),
                locked -> locked.shipping().ship(twoParcels),
                locked -> locked.shipping().undoShipment(),
                locked -> locked.shipping().deliver(),
                locked -> locked.holds().holdForReview(),
                locked -> locked.holds().endReview(),
                locked ->
                        locked.adjustments()
                                .refund(new AdjustOrder(first, null, "cork", "Sorry.", true)),
                locked ->
                        locked.adjustments()
                                .refund(new AdjustOrder(all, null, "lost", null, false)),
                locked ->
                        locked.adjustments()
                                .refund(
                                        new AdjustOrder(
                                                List.of(),
                                                Math.max(1, it.order.total()),
                                                "late",
                                                null,
                                                false)));
    }

    private static List<OrderOutcome> outcomes(Order order) {
        long version = order.progress().sagaVersion() + 1;
        if (order.status() == OrderStatus.PAYING) {
            return List.of(
                    new OrderOutcome.OrderStockCommitted(ID, version, CUSTOMER),
                    canceled(version, CancelReason.STOCK_LOST));
        }
        if (order.status() == OrderStatus.NOTPAYED) {
            return List.of(canceled(version, CancelReason.SOLD_AT_POS));
        }
        if (!order.status().awaitsSagaOutcome()) {
            return List.of();
        }
        var lines =
                order.lines().stream()
                        .map(it ->
                                new PricedLine(
                                        it.productId(),
                                        LocalizedText.of("Almaviva 2020"),
                                        30_000,
                                        it.quantity()))
                        .toList();
        long subtotal = 30_000L * order.bill().units();
        List<OrderOutcome> outcomes = new ArrayList<>();
        for (long discount : List.of(1_000L, subtotal)) {
            outcomes.add(
                    new OrderOutcome.OrderCompleted(
                            ID,
                            version,
                            CUSTOMER,
                            lines,
                            null,
                            subtotal,
                            discount,
                            subtotal - discount,
                            false,
                            DUE,
                            null,
                            null,
                            null,
                            null,
                            null,
                            null));
        }
        outcomes.add(
                new OrderOutcome.OrderBackordered(
                        ID,
                        version,
                        CUSTOMER,
                        StoredOrder.ALMAVIVA,
                        LocalizedText.of("Almaviva 2020"),
                        3,
                        DUE));
        Stream.of(CancelReason.values()).forEach(reason -> outcomes.add(canceled(version, reason)));
        return outcomes;
    }

    private static List<PaymentProvider.ProviderResponse> providerResponses(Payment payment) {
        if (payment == null) {
            return List.of();
        }
        return switch (payment.status()) {
            case AUTHORIZING ->
                    List.of(
                            new PaymentProvider.Authorized("pay_1"),
                            new PaymentProvider.Declined("no funds"));
            case CAPTURING ->
                    List.of(
                            new PaymentProvider.Captured(),
                            new PaymentProvider.CaptureRejected("expired"));
            case RETURNING ->
                    List.of(
                            payment.capturedAt() == null
                                    ? new PaymentProvider.Voided()
                                    : new PaymentProvider.RefundDue(payment.refundableAmount()));
            default -> List.of();
        };
    }

    /// What the frontend decides by.
    private static List<String> traits(StoredOrder it) {
        var order = it.order;
        var refund = lastRefund(it);
        return Stream.of(
                        order.status(),
                        order.progress().reason(),
                        order.bill().remainingLines().size(),
                        order.lines().getFirst().title() != null,
                        order.total() > 0,
                        order.terms().saleId() != null,
                        order.fulfilment() == null ? null : order.fulfilment().type(),
                        order.handover().pickup() != null,
                        order.hold(),
                        order.handover().packedAt() != null,
                        order.handover().addressChangedAt() != null,
                        order.status().isInShop() && order.handover().contentsChangedAt() != null,
                        order.isRefunded(),
                        order.progress().cancellation() != null,
                        money(order),
                        refund == null ? null : refund.state())
                .map(Objects::toString)
                .toList();
    }

    private static String money(Order order) {
        var offline = order.offlinePayment();
        if (offline == null) {
            return null;
        }
        if (order.status() == OrderStatus.NOTPAYED) {
            return offline.received() > 0 ? "a part" : "nothing";
        }
        return "balance " + Long.signum(order.offline().moneyBalance());
    }

    private static Refund lastRefund(StoredOrder it) {
        return it.refunds.isEmpty() ? null : List.copyOf(it.refunds.values()).getLast();
    }

    /// Few orders that have all pairs, chosen greedily.
    private static List<StoredOrder> covering() {
        List<StoredOrder> chosen = new ArrayList<>();
        for (var status : OrderStatus.values()) {
            var orders = ALL.stream().filter(it -> it.order.status() == status).toList();
            Map<String, Integer> numbers = new HashMap<>();
            var missing = orders.stream().map(it -> pairs(it, numbers)).toList();
            while (missing.stream().anyMatch(pairs -> !pairs.isEmpty())) {
                var best =
                        missing.stream()
                                .max(Comparator.comparingInt(BitSet::cardinality))
                                .orElseThrow();
                chosen.add(orders.get(missing.indexOf(best)));
                var covered = (BitSet) best.clone();
                missing.forEach(pairs -> pairs.andNot(covered));
            }
        }
        return chosen;
    }

    /// @param numbers gives each pair its bit
    private static BitSet pairs(StoredOrder it, Map<String, Integer> numbers) {
        var traits = traits(it);
        var pairs = new BitSet();
        for (int a = 1; a < traits.size(); a++) {
            for (int b = a + 1; b < traits.size(); b++) {
                var pair = a + traits.get(a) + " " + b + traits.get(b);
                pairs.set(numbers.computeIfAbsent(pair, _ -> numbers.size()));
            }
        }
        return pairs;
    }

    private static String json(StoredOrder it) {
        var refunds = it.refunds.values().stream().map(Refund::state).toList();
        // An administrator's own order has the actions of both customers and staff.
        var reader =
                new ActionReader(CUSTOMER, Set.of(Role.ADMIN, Role.CELLAR, Role.SUPPORT), true);
        var actions =
                it.copy()
                        .change(locked ->
                                reader.applicableActionsOn(locked.order(), locked.batch().facts()));
        ObjectNode order = JSON.valueToTree(OrderView.forStaff(it.order));
        var json =
                JSON.writeValueAsString(new Possible(order.putPOJO("actions", actions), refunds));
        // The frontend's tests know this wine, and not the other.
        return json.replace(
                StoredOrder.ALMAVIVA.toString(), "018f0000-0000-7000-8000-000000000001");
    }

    record Possible(ObjectNode order, List<RefundState> refunds) {}
}

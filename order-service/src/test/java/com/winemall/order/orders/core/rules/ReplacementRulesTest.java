package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.almaviva;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.rules.ReplacementRules.Outcome;
import com.winemall.settings.delivery.Tariff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReplacementRulesTest {

    private static final Order.Staff LEE = new Order.Staff(new CustomerId(new UUID(9, 1)), "Lee");

    private final StoredOrder it = anOrder(TO_ADDRESS).delivered();

    @Test
    void a_replacement_is_an_order_to_the_same_address_that_costs_nothing() {
        var replacement = ((Outcome.Placed) replace(it, ALMAVIVA, 1)).replacement();

        assertThat(replacement)
                .extracting(
                        each -> each.placement().replaces(), Order::customerId, Order::fulfilment)
                .containsExactly(ID, CUSTOMER, TO_ADDRESS);
        assertThat(it.event(OrderPlaced.class))
                .extracting(OrderPlaced::lines, OrderPlaced::delivery)
                .containsExactly(List.of(new OrderLine(ALMAVIVA, 1, 0L)), null);
        assertThat(it.order.total()).isEqualTo(TOTAL);
    }

    @Test
    void a_replacement_is_rejected_at_once_while_a_sale_has_all_bottles() {
        var one = List.of(new OrderLine(ALMAVIVA, 1));

        var rejected =
                it.change(order -> order.replacements().place(one, LEE, Map.of(ALMAVIVA, 0)));

        assertThat(rejected).isEqualTo(new Outcome.OutOfStock(ALMAVIVA, 0));
        it.assertUnchanged();
        it.change(order -> order.replacements().place(one, LEE, Map.of(ALMAVIVA, 1)));
        assertThat(it.event(OrderPlaced.class).replacesEarlierOrder()).isTrue();
    }

    @Test
    void a_replacement_does_not_wait_in_a_store_that_was_removed() {
        var collected =
                anOrder()
                        .paid()
                        .then(order -> order.pickup().ready(null, "111111"))
                        .then(order -> order.pickup().collect("111111", CUSTOMER, "Lee"));
        var text = StoredOrder.SEOUL;
        var removed = new Store(StoredOrder.STORE.id(), text, text, text, "1", true, true);
        var open = new Store(new StoreId(new UUID(1, 2)), text, text, text, "2");
        collected.fulfilment =
                new FulfilmentSettings(
                        true,
                        true,
                        Duration.ofDays(14),
                        List.of(removed, open),
                        Tariff.flat(0, null, List.of()));

        var replacement = ((Outcome.Placed) replace(collected, ALMAVIVA, 1)).replacement();

        assertThat(replacement.fulfilment()).isEqualTo(Fulfilment.pickup(open.id()));
    }

    @Test
    void bottles_are_not_replaced_again_while_their_replacement_is_in_the_shop() {
        replace(it, ALMAVIVA, 1);

        assertThat(replace(it, ALMAVIVA, 2)).isInstanceOf(Outcome.NotPossible.class);
        assertThat(replace(it, ALMAVIVA, 1)).isInstanceOf(Outcome.Placed.class);
    }

    @Test
    void a_replacement_is_shipped_only_while_the_first_order_is_paid_for() {
        var replacement =
                new StoredOrder(((Outcome.Placed) replace(it, ALMAVIVA, 1)).replacement());
        replacement
                .after(
                        new OrderOutcome.OrderCompleted(
                                ID,
                                2,
                                CUSTOMER,
                                List.of(almaviva(1, 0)),
                                null,
                                0,
                                0,
                                0,
                                false,
                                DUE,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null))
                .afterResponse(new PaymentProvider.Authorized(null))
                .committed()
                .afterResponse(new PaymentProvider.Captured());
        assertThat(replacement.event(OrderPaid.class).purchase().replaces()).isEqualTo(ID);
        var refunded = it.copy();
        refunded.refund(ALMAVIVA, 2, false);

        assertThat(
                        List.of(
                                ship(replacement, refunded),
                                ship(replacement, it.copy().disputed(dispute(DisputeStatus.OPEN)))))
                .allSatisfy(refusedFor(Obstacle.REPLACEMENT_NOT_PAID_FOR));
        assertThat(ship(replacement, it)).isInstanceOf(FulfilmentRules.Outcome.Done.class);
    }

    @Test
    void only_bottles_that_were_sent_and_are_paid_for_are_replaced() {
        it.requestWithdrawal(BAROLO, 1);

        assertThat(
                        List.of(
                                replace(it, BAROLO, 1),
                                replace(it, ALMAVIVA, 3),
                                replace(anOrder(TO_ADDRESS).paid(), BAROLO, 1),
                                replace(
                                        anOrder(TO_ADDRESS)
                                                .delivered()
                                                .disputed(dispute(DisputeStatus.LOST)),
                                        BAROLO,
                                        1)))
                .hasOnlyElementsOfType(Outcome.NotPossible.class);
    }

    private static FulfilmentRules.Outcome ship(StoredOrder replacement, StoredOrder first) {
        replacement.replaced = first;
        return replacement.change(locked -> locked.shipping().ship(PARCEL));
    }

    private static Outcome replace(StoredOrder order, ProductId wine, int quantity) {
        return order.change(locked ->
                locked.replacements().place(List.of(new OrderLine(wine, quantity)), LEE, Map.of()));
    }
}

package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.day;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.rules.RepublishRules.Republished;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RepublishRulesTest {

    @Test
    void an_order_that_is_not_paid_has_no_emails_to_republish() {
        assertThat(republished(anOrder().paymentRequested())).isEmpty();
        assertThat(republished(anOrder().authorized())).isEmpty();
    }

    @Test
    void the_receipt_is_republished_as_it_was_before_bottles_were_cancelled() {
        var it = anOrder().paid();
        var sent = it.event(OrderPaid.class);
        it.at(day(1)).cancel(StoredOrder.BY_STAFF, BAROLO, 1);
        it.at(day(2)).cancel(StoredOrder.BY_STAFF, ALMAVIVA, 1);

        assertThat(republished(it).getFirst().event())
                .usingRecursiveComparison()
                .ignoringFields("version")
                .isEqualTo(sent);
        it.assertUnchanged();
    }

    @Test
    void the_receipt_leaves_out_a_wine_that_was_cancelled_before_the_payment() {
        var it = anOrder().paymentRequested();
        it.cancel(StoredOrder.BY_CUSTOMER, BAROLO, 1);
        var sent = it.paid().event(OrderPaid.class);

        assertThat(republished(it)).map(Republished::event).containsExactly(sent);
    }

    @Test
    void a_claim_is_republished_with_its_time_and_the_account() {
        var account = new CustomerId(new UUID(7, 7));
        var it = anOrder().paid().at(day(1)).then(order -> order.guest().claimFor(account));
        var sent = it.event(OrderEvent.OrderClaimed.class);

        assertThat(items(it)).containsExactly("ORDER_PAID", "ORDER_CLAIMED " + account.value());
        assertThat(republished(it).getLast().event()).isEqualTo(sent);
    }

    @Test
    void only_the_present_step_of_a_pick_up_is_republished() {
        var it = anOrder().paid().then(order -> order.pickup().ready(null, "123456"));
        long until = it.order.handover().pickup().collectBy().getEpochSecond();
        assertThat(items(it)).containsExactly("ORDER_PAID", "ORDER_READY " + until);

        it.then(order -> order.pickup().collect("123456", CUSTOMER, "Mina"));
        assertThat(items(it)).containsExactly("ORDER_PAID", "ORDER_COLLECTED");
    }

    @Test
    void a_shipment_is_republished_until_it_is_delivered() {
        var it = anOrder(TO_ADDRESS).paid().then(order -> order.shipping().ship(PARCEL));
        assertThat(items(it)).containsExactly("ORDER_PAID", "ORDER_SHIPPED 1");

        it.then(order -> order.shipping().deliver());
        assertThat(items(it)).containsExactly("ORDER_PAID");
    }

    @Test
    void paid_refunds_of_the_same_amount_are_numbered_and_follow_earlier_events() {
        var it = anOrder(TO_ADDRESS).delivered();
        it.at(day(1)).requestWithdrawal(BAROLO, 1);
        it.at(day(2)).refund(ALMAVIVA, 1, false);
        it.refund(ALMAVIVA, 1, false);
        assertThat(items(it)).noneMatch(item -> item.startsWith("ORDER_REFUNDED"));

        it.refunds.replaceAll((_, refund) ->
                refund.after(new PaymentProvider.Refunded(), StoredOrder.PAYMENTS, day(2)));

        assertThat(items(it))
                .containsExactly(
                        "ORDER_PAID",
                        "WITHDRAWAL_CONFIRMED " + day(1).toEpochMilli(),
                        "ORDER_REFUNDED 29625 1",
                        "ORDER_REFUNDED 29625 2");
        assertThat(republished(it).subList(2, 4))
                .map(refund -> refund.event().version())
                .doesNotHaveDuplicates();
    }

    @Test
    void a_withdrawal_that_was_received_in_parts_is_republished_as_a_whole() {
        var it = anOrder(TO_ADDRESS).delivered();
        var id = it.requestWithdrawal(ALMAVIVA, 2);
        var sent = it.event(WithdrawalRequested.class);
        assertThat(republished(it).getLast().event()).isEqualTo(sent);
        it.receive(id, 1, 0, true);

        assertThat(republished(it).getLast().event())
                .usingRecursiveComparison()
                .ignoringFields("version", "refund")
                .isEqualTo(sent);
    }

    private static List<Republished> republished(StoredOrder stored) {
        return stored.change(it -> it.republishing().events());
    }

    private static List<String> items(StoredOrder stored) {
        return republished(stored).stream().map(Republished::item).toList();
    }
}

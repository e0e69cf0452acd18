package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.StoredOrder;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Each step of a withdrawal has an event of a new version, from which the email and the timeline
/// are made.
class WithdrawalEventsTest {

    private static final PricedLine ONE_BOTTLE =
            new PricedLine(ALMAVIVA, LocalizedText.of("Almaviva"), 30_000, 1);

    private final StoredOrder stored = anOrder().delivered();
    private final long version = stored.order.version();

    @Test
    void a_withdrawal_is_confirmed_and_so_is_its_rejection_once() {
        var id = withdraw();
        assertThat(stored.batch.events())
                .containsExactly(
                        new WithdrawalRequested(
                                ID,
                                version + 1,
                                CUSTOMER,
                                ONE_BOTTLE,
                                NOON,
                                WithdrawalReason.CHANGED_MIND,
                                29_625L,
                                null,
                                null,
                                null));

        stored.then(it -> it.withdrawals().reject(List.of(id), "It was opened."));

        assertThat(stored.batch.events())
                .containsExactly(
                        new WithdrawalEnded(
                                ID,
                                version + 2,
                                CUSTOMER,
                                ONE_BOTTLE,
                                true,
                                "It was opened.",
                                NOON,
                                null,
                                null,
                                null,
                                null));
        stored.then(it -> it.withdrawals().reject(List.of(id), "It was opened.")).assertUnchanged();
    }

    @Test
    void a_withdrawal_before_the_shipment_says_that_the_wine_is_in_the_shop() {
        var paid = anOrder().paid();

        paid.then(it -> it.withdrawals().request(ALMAVIVA, 1, WithdrawalReason.CHANGED_MIND));

        assertThat(paid.event(WithdrawalRequested.class).inShop()).isTrue();
    }

    @Test
    void a_customer_who_keeps_the_wine_is_not_notified_of_a_rejection() {
        var id = withdraw();

        stored.then(it -> it.withdrawals().end(List.of(id)));

        assertThat(stored.event(WithdrawalEnded.class).rejected()).isFalse();
    }

    private UUID withdraw() {
        stored.then(it -> it.withdrawals().request(ALMAVIVA, 1, WithdrawalReason.CHANGED_MIND));
        return stored.batch.changedWithdrawals().getFirst().id();
    }

    @Test
    void the_rest_of_an_order_is_returned_with_one_confirmation_of_the_whole_refund() {
        var order = StoredOrder.anOrder().delivered();
        order.requestWithdrawal(StoredOrder.ALMAVIVA, 1);

        order.at(StoredOrder.day(1))
                .then(it -> it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND));

        var sent = order.event(WithdrawalRequested.class);
        assertThat(sent)
                .extracting(
                        WithdrawalRequested::line,
                        WithdrawalRequested::moreLines,
                        WithdrawalRequested::refund)
                .containsExactly(
                        ONE_BOTTLE,
                        List.of(StoredOrder.barolo(1, 20_000)),
                        StoredOrder.TOTAL - 29_625);
        assertThat(order.withdrawals).hasSize(3);
        var republished = order.change(it -> it.republishing().events());
        assertThat(republished.getLast().event()).isEqualTo(sent);

        var again = order.change(it -> it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND));
        assertThat(again).isInstanceOf(WithdrawalRules.Outcome.NotPossible.class);
    }
}

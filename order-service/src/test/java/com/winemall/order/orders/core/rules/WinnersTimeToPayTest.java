package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.order.OrderStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WinnersTimeToPayTest {

    private static final Duration WINDOW = Duration.ofMinutes(10);

    private final StoredOrder stored = StoredOrder.aWinOfABallot();

    @Test
    void the_time_starts_with_the_first_report_of_the_email() {
        var sent = NOON.plusSeconds(90);
        stored.paymentRequested().at(sent).then(it -> it.deadlines().winnerNotified(sent));
        assertThat(extendHold()).isEqualTo(sent.plus(WINDOW));

        stored.then(it -> it.deadlines().winnerNotified(sent.plusSeconds(60))).assertUnchanged();

        assertThat(stored.due().order.status()).isEqualTo(OrderStatus.TIMEOUT);
    }

    @Test
    void a_report_that_overtakes_the_saga_still_counts() {
        stored.then(it -> it.deadlines().winnerNotified(NOON)).paymentRequested().due();

        assertThat(extendHold()).isEqualTo(NOON.plus(WINDOW));
    }

    @Test
    void a_winner_who_was_not_notified_keeps_the_bottles_for_three_days() {
        stored.paymentRequested().due();
        assertThat(extendHold()).isEqualTo(DUE.plus(WINDOW));

        stored.at(NOON.plus(Duration.ofDays(3)).plus(WINDOW)).then(LockedOrder::handleDue);

        assertThat(stored.order.status()).isEqualTo(OrderStatus.TIMEOUT);
    }

    private Instant extendHold() {
        var command = stored.batch.commands().getLast();
        var reply = new HoldExtended(command.commandId(), command.orderId(), command.until());
        return stored.then(it -> it.extension().applyReply(reply)).order.deadline().paymentDueAt();
    }
}

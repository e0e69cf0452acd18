package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.TIMES_TO_PAY;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOfASale;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.reply.ExtensionReply;
import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.contracts.reply.ExtensionReply.HoldNotExtended;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.rules.ExtensionRules.Outcome;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExtensionRulesTest {

    private static final Instant LATER = DUE.plus(TIMES_TO_PAY.paymentWindow());

    private final StoredOrder it = anOrder().paymentRequested();

    @Test
    void the_deadline_moves_once_when_the_stock_is_held_for_longer() {
        var command = command();
        assertThat(it.order.deadline().paymentDueAt()).isEqualTo(DUE);
        assertThat(command()).as("resent until there is a reply").isEqualTo(command);

        assertThat(reply(grant(command))).isTrue();

        assertThat(it.batch.events())
                .containsExactly(new PaymentExtended(ID, 3, LATER, LATER.plusSeconds(60)));
        assertThat(it.order)
                .extracting(each -> each.deadline().paymentDueAt(), each -> each.progress().dueAt())
                .containsExactly(LATER, LATER);
        assertThat(reply(grant(command))).isFalse();
        it.assertUnchanged();
    }

    @Test
    void a_payment_in_progress_gets_the_time_in_case_it_fails() {
        var command = command();

        it.paying().then(locked -> locked.extension().applyReply(grant(command)));

        assertThat(it.order.progress().dueAt()).isNull();
        assertThat(it.at(DUE).afterResponse(new Declined("no")).order.progress().dueAt())
                .isEqualTo(LATER);
    }

    @Test
    void a_rejection_leaves_the_deadline_and_wakes_the_request() {
        var rejected = command();

        reply(new HoldNotExtended(rejected.commandId(), ID));

        assertThat(it.batch.ordersToNotifyAbout())
                .extracting(each -> each.deadline().paymentDueAt())
                .containsExactly(DUE);
        assertThat(command().commandId().value()).isEqualTo(ID + "/extension/2");
        assertThat(reply(grant(rejected))).isFalse();
    }

    @Test
    void a_reply_does_not_revive_an_order() {
        var command = command();
        it.due();

        assertThat(reply(grant(command))).isFalse();
    }

    @Test
    void an_order_gets_more_time_ten_times() {
        for (int i = 0; i < 10; i++) {
            reply(grant(command()));
        }

        assertThat(request(it)).isInstanceOf(Outcome.LimitReached.class);
    }

    @Test
    void orders_of_sales_and_those_that_cannot_be_paid_get_no_more_time() {
        assertThat(request(anOrderOfASale(WhenOutOfStock.CANCEL).paymentRequested()))
                .isInstanceOf(Outcome.OthersWaiting.class);
        assertThat(request(anOrder())).isInstanceOf(Outcome.WrongStatus.class);
        assertThat(request(it.at(DUE))).isInstanceOf(Outcome.WrongStatus.class);
    }

    private static Outcome request(StoredOrder order) {
        return order.change(locked -> locked.extension().request());
    }

    private ExtendHold command() {
        assertThat(request(it)).isInstanceOf(Outcome.ReplyPending.class);
        return it.batch.commands().getFirst();
    }

    private static HoldExtended grant(ExtendHold command) {
        return new HoldExtended(command.commandId(), ID, command.until());
    }

    private boolean reply(ExtensionReply reply) {
        return it.change(locked -> locked.extension().applyReply(reply));
    }
}

package com.winemall.order.payment;

import static com.winemall.order.Shopper.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.contracts.reply.ExtensionReply.HoldNotExtended;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shopper;
import com.winemall.order.Shopper.Answer;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class PaymentExtensionIT {

    private static final Duration WINDOW = Duration.ofMinutes(5);

    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<OrderReply> replies = TestTopic.open(Topics.ORDER_REPLIES);

    private final Shopper shopper;
    private final int port;

    PaymentExtensionIT(@LocalServerPort int port) {

        this.port = port;
        this.shopper = new Shopper(port);
    }

    @AfterEach
    void close() {
        commands.close();
        replies.close();
        shopper.close();
    }

    @Test
    void the_stock_is_held_for_longer_before_the_deadline_moves() {
        var order = shopper.toPay(PRICE, WINDOW);
        var dueAt = shopper.get(order).time("paymentDueAt");
        var answer = extend(order);

        var command = command(order, 1);
        assertThat(command.lines()).containsExactly(new OrderLine(Shopper.WINE, 1));
        assertThat(command.until()).isAfter(dueAt.plus(WINDOW));
        assertThat(shopper.get(order).time("paymentDueAt")).isEqualTo(dueAt);
        grant(command);

        assertThat(answer.join().status()).isEqualTo(200);
        assertThat(answer.join().time("paymentDueAt")).isEqualTo(dueAt.plus(WINDOW));
        var told =
                (PaymentExtended)
                        shopper.events.await(
                                it -> it instanceof PaymentExtended && it.orderId().equals(order));
        assertThat(told.paymentDueAt()).isEqualTo(dueAt.plus(WINDOW));
        assertThat(told.heldUntil()).isEqualTo(command.until());
    }

    @Test
    void a_queue_behind_the_wine_leaves_the_deadline_as_it_is() {
        var order = shopper.toPay(PRICE, WINDOW);
        var before = shopper.get(order).time("paymentDueAt");
        var answer = extend(order);

        replies.send(new HoldNotExtended(command(order, 1).commandId(), order));

        assertThat(answer.join().status()).isEqualTo(409);
        assertThat(answer.join().text("code")).isEqualTo("OTHERS_WAIT");
        assertThat(shopper.get(order).time("paymentDueAt")).isEqualTo(before);
    }

    @Test
    void a_late_reply_moves_the_deadline() {
        var order = shopper.toPay(PRICE, WINDOW);
        var before = shopper.get(order).time("paymentDueAt");

        var unanswered = shopper.post(order, "payment-extensions");
        grant(command(order, 1));
        grant(command(order, 1));

        assertThat(unanswered.status()).isEqualTo(503);
        await().until(() -> shopper.get(order).time("paymentDueAt").equals(before.plus(WINDOW)));
    }

    @Test
    void an_order_that_cannot_be_paid_gets_no_more_time() {
        var undecided = shopper.order(1).orderId();
        var ended = shopper.toPay(PRICE, WINDOW);
        shopper.post(ended, "cancellation");

        for (var order : new OrderId[] {undecided, ended}) {
            var refused = shopper.post(order, "payment-extensions");
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.text("code")).isEqualTo("WRONG_STATUS");
        }
        try (var other = new Shopper(port)) {
            assertThat(other.post(undecided, "payment-extensions").status()).isEqualTo(404);
        }
    }

    private CompletableFuture<Answer> extend(OrderId order) {
        return CompletableFuture.supplyAsync(() -> shopper.post(order, "payment-extensions"));
    }

    private ExtendHold command(OrderId order, int number) {
        return (ExtendHold)
                commands.await(it ->
                        it instanceof ExtendHold extend
                                && extend.commandId()
                                        .value()
                                        .equals(order + "/extension/" + number));
    }

    private void grant(ExtendHold command) {
        replies.send(new HoldExtended(command.commandId(), command.orderId(), command.until()));
    }
}

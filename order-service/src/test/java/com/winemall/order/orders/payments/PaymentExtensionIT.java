package com.winemall.order.orders.payments;

import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.contracts.reply.ExtensionReply.HoldNotExtended;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.ShortenedTimeouts;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.order.GracePeriod;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class PaymentExtensionIT {

    @AutoClose
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);

    @AutoClose private final TestTopic<OrderReply> replies = TestTopic.open(Topics.ORDER_REPLIES);
    @AutoClose private final Shop shop;

    PaymentExtensionIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void the_stock_is_held_for_longer_before_the_deadline_moves() {
        var order = shop.paymentRequested();
        var dueAt = shop.get(order).time("paymentDueAt");
        var response = extend(order);

        var command = command(order, 1);
        assertThat(command.lines())
                .containsExactly(new OrderLine(ALMAVIVA, 2), new OrderLine(BAROLO, 1));
        assertThat(command.until()).isAfter(dueAt.plus(WINDOW));
        assertThat(shop.get(order).time("paymentDueAt")).isEqualTo(dueAt);
        grant(command);

        response.join().expect(200);
        assertThat(response.join().time("paymentDueAt")).isEqualTo(dueAt.plus(WINDOW));
        var event = shop.saga.await(order, PaymentExtended.class);
        assertThat(event.paymentDueAt()).isEqualTo(dueAt.plus(WINDOW));
        assertThat(event.heldUntil()).isEqualTo(command.until());
    }

    @Test
    void backorders_for_the_wine_leave_the_deadline_as_it_is() {
        var order = shop.paymentRequested();
        var before = shop.get(order).time("paymentDueAt");
        var response = extend(order);

        replies.send(new HoldNotExtended(command(order, 1).commandId(), order));

        response.join().assertProblem(409, "OTHERS_WAITING");
        assertThat(shop.get(order).time("paymentDueAt")).isEqualTo(before);
    }

    @Test
    void a_late_reply_moves_the_deadline(@Autowired ShortenedTimeouts timeouts) {
        timeouts.shorten();
        var order = shop.paymentRequested();
        var before = shop.get(order).time("paymentDueAt");

        var timedOut = shop.customer.post(order, "payment-extensions");
        grant(command(order, 1));
        grant(command(order, 1));

        timedOut.expect(503);
        await().until(() -> shop.get(order).time("paymentDueAt").equals(before.plus(WINDOW)));
    }

    @Test
    void an_order_that_cannot_be_paid_gets_no_more_time() {
        var undecided = shop.placed();
        var ended = shop.paymentRequested();
        shop.customer.post(ended, "cancellation");

        for (var order : new OrderId[] {undecided, ended}) {
            var rejected = shop.customer.post(order, "payment-extensions");
            rejected.assertProblem(409, "WRONG_STATUS");
        }
        shop.newCustomer().post(undecided, "payment-extensions").expect(404);
    }

    @Test
    void a_charge_without_a_return_or_a_webhook_is_found_when_the_grace_period_ends(
            @Autowired InMemoryPaymentProvider provider) {
        var order = shop.paymentRequested();
        var dueAt = shop.get(order).time("paymentDueAt");
        var end = dueAt.plus(GracePeriod.LENGTH);
        shop.customer.post(order, "payment-sessions", "{\"opensWindow\":true}").expect(201);
        provider.chargeLate(order, Shop.TOTAL);

        TestClock.RUNNING.advanceTo(dueAt);
        grant(command(order, 1));
        assertThat(shop.saga.await(order, PaymentExtended.class).paymentDueAt()).isEqualTo(end);
        assertThat(shop.get(order).time("graceEndsAt")).isEqualTo(end);
        TestClock.RUNNING.advanceTo(end);
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);

        shop.customer.awaitStatus(order, "PREPARING");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    private CompletableFuture<TestResponse> extend(OrderId order) {
        return inBackground(() -> shop.customer.post(order, "payment-extensions"));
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

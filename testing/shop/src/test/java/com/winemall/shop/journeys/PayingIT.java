package com.winemall.shop.journeys;

import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Order;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Paying")
class PayingIT extends Journey {

    @Test
    void after_a_declined_card_the_customer_keeps_the_bottle_and_pays_with_another() {
        var wine = merchant.addWine(1);
        var order = shop.newShopper().order(wine, 1);

        assertThat(outcomeOf(order.tryToPay("tok_declined"))).isEqualTo("PAYMENT_DECLINED");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(1));
        order.pay();

        assertThat(charged()).isEqualTo(PRICE);
    }

    @Test
    void a_card_is_charged_once_although_the_answer_of_the_provider_is_lost() {
        var wine = merchant.addWine(1);
        var order = shop.newShopper().order(wine, 1);

        order.tryToPay("tok_lost_reply").expect(200, 202);

        order.awaitStatus("PREPARING");
        assertThat(charged()).isEqualTo(PRICE);
    }

    @Test
    void a_payment_after_the_deadline_takes_no_money_and_the_bottle_goes_to_the_next_customer() {
        var wine = merchant.addWine(1);
        var late = shop.newShopper().order(wine, 1);

        shop.advanceClockTo(late.paymentDueAt());
        late.tryToPay("tok_ok").expect(409, 410);
        assertThat(charged()).isZero();

        merchant.awaitStock(wine, available(1));
        shop.newShopper().buy(wine, 1);
    }

    @Test
    void a_transfer_that_comes_the_next_day_pays_the_order() {
        var wine = merchant.addWine(1);
        var order = orderToPayByTransfer(wine);

        shop.advanceClock(Duration.ofDays(1));
        var transfer =
                Map.of(
                        "id",
                        UUID.randomUUID(),
                        "kind",
                        "RECEIVED",
                        "means",
                        "TRANSFER",
                        "amount",
                        PRICE);
        merchant.post(order.path() + "/money-entries", transfer);

        order.awaitStatus("PREPARING").customer().awaitMails("ORDER_PAID");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
        assertThat(charged()).isZero();
    }

    @Test
    void a_transfer_that_never_comes_is_asked_for_again_and_then_frees_the_bottle() {
        var wine = merchant.addWine(1);
        var order = orderToPayByTransfer(wine);

        shop.advanceClockTo(order.paymentDueAt().minus(Duration.ofHours(1)));
        order.customer().awaitMails("DIRECT_PAYMENT_REMINDER");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(1));

        shop.advanceClockTo(order.paymentDueAt());
        order.awaitStatus("TIMEOUT");
        merchant.awaitStock(wine, available(1));
    }

    private Order orderToPayByTransfer(Wine wine) {
        merchant.offerAllWaysToPay();
        var shopper = shop.newShopper();
        var order = shopper.order(wine, 1);
        shopper.login().put(order.path() + "/way-to-pay", Map.of("way", "TRANSFER")).expect(200);
        shopper.awaitMails("PAYMENT_INSTRUCTIONS");
        return order;
    }
}

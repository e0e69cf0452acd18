package com.winemall.shop.journeys;

import static com.winemall.shop.Shopper.atOnce;
import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Order;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Ordering from the shelf")
class OrderingIT extends Journey {

    private static final Duration TIME_TO_PAY = Duration.ofMinutes(5);

    @Test
    void a_new_customer_signs_up_confirms_the_address_and_buys_a_wine() {
        var wine = merchant.addWine(6);
        var email = "jane.roe@example.com";
        var password = "a long secret of hers";
        var account =
                Map.of("email", email, "password", password, "name", "Jane Roe", "locale", "en");

        shop.gateway().post("/api/users", null, account).expect(201);
        shop.awaitEmails(email, "EMAIL_CONFIRMATION");
        shop.confirmAddress(email, password);
        var jane = shop.shopper(email, password);
        jane.buy(wine, 2);

        assertThat(charged()).isEqualTo(2 * PRICE);
        assertThat(merchant.stockOf(wine)).isEqualTo(available(4));
        jane.awaitEmails("ORDER_PAID");
        assertThat(jane.emails()).containsExactlyInAnyOrder("EMAIL_CONFIRMATION", "ORDER_PAID");
        assertThat(shop.mailbox().to(email).getFirst().text())
                .contains("Domaine Exemple", "78,000");
    }

    @Test
    void of_200_buyers_100_get_a_bottle_and_the_others_an_email_when_unpaid_bottles_come_back() {
        var wine = merchant.addWine(100);
        var buyers = shop.newShoppers(200);

        var orders = atOnce(buyers, buyer -> buyer.order(wine, 1));
        var byStatus = orders.stream().collect(Collectors.groupingBy(Order::status));
        assertThat(byStatus).containsOnlyKeys("NOTPAYED", "STOCK_OUT");
        var winners = byStatus.get("NOTPAYED");
        var losers = byStatus.get("STOCK_OUT").stream().map(Order::customer).toList();
        assertThat(winners).hasSize(100);
        losers.forEach(loser -> loser.awaitEmails("OUT_OF_STOCK"));

        atOnce(winners.subList(0, 50), Order::pay);
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(50));

        shop.advanceClock(TIME_TO_PAY);
        winners.subList(50, 100).forEach(unpaid -> unpaid.awaitStatus("TIMEOUT"));
        merchant.awaitStock(wine, available(50));
        losers.forEach(loser -> loser.awaitEmails("RESTOCK"));

        atOnce(losers.subList(0, 50), loser -> loser.buy(wine, 1));
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
        assertThat(charged()).isEqualTo(100 * PRICE);
    }

    @Test
    void an_unpaid_order_keeps_its_bottles_for_five_minutes_and_then_says_why_it_ended() {
        var wine = merchant.addWine(3);
        var order = shop.newShopper().order(wine, 2);

        shop.advanceClock(TIME_TO_PAY.minusMinutes(1));
        assertThat(order.status()).isEqualTo("NOTPAYED");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(1).andHeld(2));

        shop.advanceClock(Duration.ofMinutes(1));
        order.awaitStatus("TIMEOUT").awaitReason("PAYMENT_TIMEOUT");
        merchant.awaitStock(wine, available(3));
        order.customer().awaitEmails("ORDER_TIMED_OUT");
    }

    @Test
    void a_request_that_is_sent_twice_places_one_order() {
        var wine = merchant.addWine(3);
        var shopper = shop.newShopper();

        var first = shopper.tryToOrder(wine, 1, Map.of(), "the same click").expect(202);
        var second = shopper.tryToOrder(wine, 1, Map.of(), "the same click").expect(202);

        assertThat(second.body().get("id")).isEqualTo(first.body().get("id"));
        assertThat(merchant.stockOf(wine)).isEqualTo(available(2).andHeld(1));
    }

    @Test
    void a_basket_with_one_wine_that_has_run_out_holds_none_of_its_bottles() {
        var plenty = merchant.addWine(12);
        var scarce = merchant.addWine(1);
        var basket = Map.of("lines", List.of(plenty.line(6), scarce.line(2)));

        var order = shop.newShopper().order(plenty, 6, basket);

        order.awaitStatus("STOCK_OUT").awaitReason("STOCK_OUT");
        assertThat(merchant.stockOf(plenty)).isEqualTo(available(12));
        assertThat(merchant.stockOf(scarce)).isEqualTo(available(1));
    }

    @Test
    void bottles_that_come_in_go_to_the_backorders_in_their_order() {
        var wine = merchant.addWine(0);
        var backorders =
                shop.newShoppers(3).stream().map(shopper -> shopper.backorder(wine)).toList();

        merchant.receive(wine, 2);
        backorders.get(0).awaitStatus("NOTPAYED");
        backorders.get(1).pay();
        assertThat(backorders.get(2).status()).isEqualTo("BACKORDERED");

        backorders.get(0).cancel();
        backorders.get(2).pay();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
    }

    @Test
    void a_shop_on_holiday_takes_no_orders_and_opens_again_by_itself() {
        var wine = merchant.addWine(3);
        var shopper = shop.newShopper();
        var until = shop.now().plus(Duration.ofDays(1));
        var holiday = Map.of("until", until, "message", Map.of("en", "Harvest", "ko", "수확"));
        merchant.endCurrentSales();
        merchant.login().put("/api/holiday", holiday).expect(200);
        merchant.afterTest(() -> merchant.login().delete("/api/holiday").expect(204));

        var rejection = shopper.tryToOrder(wine, 1, Map.of(), "during the holiday");
        assertThat(outcomeOf(rejection)).isEqualTo("SHOP_ON_HOLIDAY");

        shop.advanceClockTo(until);
        assertThat(shopper.order(wine, 1).status()).isEqualTo("NOTPAYED");
    }

    @Test
    void a_customer_who_deletes_the_account_releases_the_unpaid_bottles() {
        var wine = merchant.addWine(3);
        var login = shop.newShopper().order(wine, 3).customer().login();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(3));

        login.delete("/api/users/me", Map.of("password", login.password())).expect(204);

        merchant.awaitStock(wine, available(3));
    }
}

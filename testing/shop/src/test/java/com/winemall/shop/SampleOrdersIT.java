package com.winemall.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.country.Country;
import com.winemall.local.wines.SampleOrders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@ShopTest
class SampleOrdersIT {

    @Test
    void two_orders_are_paid_and_one_is_compensated_however_often_they_are_placed(Shop shop) {
        var merchant = shop.merchant();
        var wine = merchant.addWine(10);
        var samples = new SampleOrders(shop.gateway(), Country.KOREA, _ -> wine.id());

        samples.place();
        samples.place();

        var customer = shop.shopper(SampleOrders.EMAIL, SampleOrders.PASSWORD).login();
        Shop.eventually()
                .untilAsserted(() ->
                        assertThat(customer.get("/api/orders").body().get("content"))
                                .extracting(order -> order.get("status").asString())
                                .containsExactlyInAnyOrder("PREPARING", "PREPARING", "CANCELLED"));
        merchant.awaitStock(wine, Stock.available(5));
    }
}

package com.winemall.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import com.winemall.order.orders.limits.PackSizeRepository;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.transaction.support.TransactionOperations;

@OrderServiceTest
class GiftsIT {

    private final PackSizeRepository packSizes;
    private final TransactionOperations transaction;
    @AutoClose private final Shop shop;

    GiftsIT(
            PackSizeRepository packSizes,
            TransactionOperations transaction,
            @LocalServerPort int port) {
        this.packSizes = packSizes;
        this.transaction = transaction;
        this.shop = new Shop(port);
    }

    @Test
    void goods_are_ordered_only_with_a_wine() {
        var box = goods();
        var wine = new ProductId(UUID.randomUUID());

        var alone = shop.customer.post("/api/orders", "{\"lines\":[%s]}".formatted(line(box)));
        var withWine =
                shop.customer.post(
                        "/api/orders", "{\"lines\":[%s,%s]}".formatted(line(box), line(wine)));

        assertThat(alone.expect(409).text("code")).isEqualTo("WINE_REQUIRED");
        withWine.expect(202);
    }

    @Test
    void an_order_keeps_a_gift_message_of_up_to_300_characters() {
        var order = shop.order(",\"giftMessage\":\" Happy birthday! \"").expect(202).orderId();

        assertThat(shop.get(order).text("giftMessage")).isEqualTo("Happy birthday!");
        shop.order(",\"giftMessage\":\"%s\"".formatted("a".repeat(301))).expect(400);
    }

    private ProductId goods() {
        var id = new ProductId(UUID.randomUUID());
        transaction.executeWithoutResult(
                _ -> packSizes.store(List.of(new PackSizeChanged(id, 1, 0))));
        await().until(() -> packSizes.isGoods(id));
        return id;
    }

    private static String line(ProductId product) {
        return "{\"productId\":\"%s\",\"quantity\":1}".formatted(product);
    }
}

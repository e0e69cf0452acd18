package com.winemall.product;

import static com.winemall.product.stock.core.StockCommands.allot;
import static com.winemall.product.stock.core.StockCommands.commit;
import static com.winemall.product.stock.core.StockCommands.earmark;
import static com.winemall.product.stock.core.StockCommands.release;
import static com.winemall.product.stock.core.StockCommands.reserve;
import static com.winemall.product.stock.core.StockCommands.returnAllotment;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.client.RestTestClient;

/// Wines that were entered by mistake.
@ProductServiceTest
class DeletionIT {

    private final RestTestClient http;
    private final Wines wines;
    private final StockCommandHandler handler;
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    DeletionIT(StockCommandHandler handler, @LocalServerPort int port) {
        this.handler = handler;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void all_invariants_hold() {
        wines.assertInvariantsHold();
    }

    @Test
    void a_wine_goes_with_all_that_is_its_own_and_its_number_is_free_again() {
        var sku = UUID.randomUUID().toString();
        var wine = wines.add(Map.of("sku", sku, "initialStock", 0, "advertised", true));
        wines.receive(wine, 6, "pallet").expectStatus().isOk();
        wines.change(wine, Map.of("price", 1_000)).expectStatus().isOk();
        wines.photograph(wine, Wines.photo("png", 8)).expectStatus().isNoContent();

        delete(wine).expectStatus().isNoContent();

        http.get().uri("/api/products/{id}", wine).exchange().expectStatus().isNotFound();
        assertRejected(wine, 404, "PRODUCT_NOT_FOUND");
        assertThat(wines.add(Map.of("sku", sku))).isNotEqualTo(wine);
    }

    @Test
    void staff_look_up_the_numbers_of_the_wines_that_still_have_one() {
        var sku = UUID.randomUUID().toString();
        var numbered = wines.add(Map.of("sku", sku));
        var deleted = wines.add(Map.of("sku", sku + "-2"));
        delete(deleted).expectStatus().isNoContent();

        http.post()
                .uri("/api/products/sku-lookups")
                .headers(it ->
                        it.setBearerAuth(
                                TestTokens.staff(new CustomerId(UUID.randomUUID()), "SUPPORT")))
                .body(Map.of("ids", List.of(numbered, deleted, wines.add(1))))
                .exchange()
                .expectBody()
                .json("[{\"id\":\"%s\",\"sku\":\"%s\"}]".formatted(numbered, sku));
    }

    @Test
    void a_wine_stays_even_if_its_only_order_has_ended() {
        var wine = wines.add(10);
        var order = new OrderId(UUID.randomUUID());
        replyTo(reserve(order, null, new OrderLine(wine, 1)));
        replyTo(release(order, new OrderLine(wine, 1)));

        assertRejected(wine, 409, "PRODUCT_ORDERED");

        assertThat(wines.stock(wine).available()).isEqualTo(10);
    }

    @Test
    void a_wine_stays_until_its_sale_has_returned_the_units() {
        var wine = wines.add(10);
        var sale = new SaleId(UUID.randomUUID());

        replyTo(earmark(sale, wine, 4, 1));
        assertRejected(wine, 409, "PRODUCT_IN_SALE");
        replyTo(allot(sale, wine, 4, null, 2));
        assertRejected(wine, 409, "PRODUCT_IN_SALE");
        var returned = replyTo(returnAllotment(sale));
        delete(wine).expectStatus().isNoContent();

        assertThat(replyTo(returnAllotment(sale))).isEqualTo(returned);
    }

    @Test
    void a_wine_that_the_supplier_has_an_order_for_stays() {
        var wine = wines.add(Map.of("initialStock", 1, "reorderPoint", 5, "reorderQuantity", 6));

        assertRejected(wine, 409, "PRODUCT_AT_SUPPLIER");
    }

    @Test
    void an_order_in_the_same_moment_gets_all_its_wines_or_none() {
        var other = wines.add(100);
        int sold = 0;
        for (int round = 0; round < 40; round++) {
            var wine = wines.add(10);
            var order = new OrderId(UUID.randomUUID());
            var lines = new OrderLine[] {new OrderLine(wine, 1), new OrderLine(other, 1)};
            // Later in each round, so that it comes before, during and after the deletion.
            var later = CompletableFuture.delayedExecutor(round, TimeUnit.MILLISECONDS);
            var reply =
                    CompletableFuture.supplyAsync(
                            () -> replyTo(reserve(order, null, lines)), later);

            var deletion = delete(wine);

            if (reply.join() instanceof StockReserved) {
                deletion.expectStatus().isEqualTo(409);
                assertThat(replyTo(commit(order, lines))).isInstanceOf(StockCommitted.class);
                sold++;
            } else {
                deletion.expectStatus().isNoContent();
                assertThat(reply.join())
                        .hasFieldOrPropertyWithValue("reason", CancelReason.PRODUCT_NOT_FOUND);
                assertThat(replyTo(release(order, lines))).isInstanceOf(StockReleased.class);
            }
        }

        assertThat(wines.stock(other).available()).isEqualTo(100 - sold);
    }

    private Object replyTo(ProductCommand command) {
        return handler.handle(List.of(command)).getFirst().message();
    }

    private void assertRejected(ProductId wine, int status, String code) {
        delete(wine)
                .expectStatus()
                .isEqualTo(status)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo(code);
    }

    private RestTestClient.ResponseSpec delete(ProductId wine) {
        return http.delete()
                .uri("/api/products/{id}", wine)
                .header("Authorization", "Bearer " + admin)
                .exchange();
    }
}

package com.winemall.product;

import static com.winemall.product.stock.core.StockCommands.allot;
import static com.winemall.product.stock.core.StockCommands.commit;
import static com.winemall.product.stock.core.StockCommands.earmark;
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
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.client.RestTestClient;

/// What the merchant can do to a wine while sales offer it and customers order it.
@ProductServiceTest
class OfferedWinesIT {

    private final Wines wines;
    private final StockCommandHandler handler;
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    OfferedWinesIT(StockCommandHandler handler, @LocalServerPort int port) {
        this.handler = handler;
        var http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void all_invariants_hold() {
        wines.assertInvariantsHold();
    }

    @Test
    void a_wine_that_was_added_off_sale_takes_no_order_but_can_be_planned() {
        var wine = wines.add(Map.of("initialStock", 6, "forSale", false));

        assertThat(replyTo(reserve(new OrderId(UUID.randomUUID()), null, new OrderLine(wine, 1))))
                .hasFieldOrPropertyWithValue("reason", CancelReason.PRODUCT_NOT_FOUND);
        assertThat(replyTo(earmark(new SaleId(UUID.randomUUID()), wine, 6, 1)))
                .hasFieldOrPropertyWithValue("quantity", 6);
    }

    @Test
    void vintage_and_size_can_be_corrected_unless_the_wine_is_offered_or_ordered() {
        var wine = wines.add(Map.of("vintage", 2016));
        var sale = new SaleId(UUID.randomUUID());
        var order = new OrderId(UUID.randomUUID());
        var bottle = new OrderLine(wine, 1);

        replyTo(earmark(sale, wine, 6, 1));
        assertBottlingStays(wine);
        replyTo(allot(sale, wine, 6, null, 2));
        assertBottlingStays(wine);
        replyTo(returnAllotment(sale));
        wines.change(wine, Map.of("vintage", 2015)).expectStatus().isOk();
        replyTo(reserve(order, null, bottle));
        assertBottlingStays(wine);
        replyTo(commit(order, bottle));
        assertBottlingStays(wine);

        wines.change(wine, Map.of("vintage", 2015, "price", 50_000)).expectStatus().isOk();
    }

    private void assertBottlingStays(ProductId wine) {
        var before = wines.get(wine);
        for (var change :
                List.of(
                        Map.of("vintage", 2017),
                        Map.of("nonVintage", true),
                        Map.of("packSize", 6),
                        Map.of("bottleMl", 1500))) {
            wines.change(wine, change)
                    .expectStatus()
                    .isEqualTo(409)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("PRODUCT_OFFERED_OR_ORDERED");
        }
        assertThat(wines.get(wine)).isEqualTo(before);
    }

    @Test
    void bottles_that_a_sale_has_written_off_are_stored_and_stay_gone() {
        var wine = wines.add(6);
        var sale = new SaleId(UUID.randomUUID());
        var first = allot(sale, wine, 6, null, 1);
        replyTo(first);

        List.of(
                        StockCommands.reduce(sale, 1, 2),
                        first,
                        StockCommands.reduce(sale, 1, 5),
                        StockCommands.reduce(sale, 1, 2))
                .forEach(this::replyTo);

        assertThat(wines.stock(wine)).isEqualTo(new Wines.Stock(wine, 1, 0, 0, 1, 0, 1, 0));
    }

    private Object replyTo(ProductCommand command) {
        return handler.handle(List.of(command)).getFirst().message();
    }
}

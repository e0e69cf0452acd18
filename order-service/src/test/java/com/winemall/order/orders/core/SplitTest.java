package com.winemall.order.orders.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SplitTest {

    private static final ProductId ALMAVIVA = new ProductId(new UUID(0, 1));
    private static final ProductId BAROLO = new ProductId(new UUID(0, 2));
    private static final List<LineItem> LINES =
            List.of(
                    new LineItem(
                            ALMAVIVA,
                            LocalizedText.of("Almaviva"),
                            30_000,
                            3,
                            null,
                            1_000,
                            0,
                            null,
                            0),
                    new LineItem(
                            BAROLO, LocalizedText.of("Barolo"), 20_000, 1, null, 222, 0, null, 0));

    @Test
    void units_take_their_share_of_the_discount_with_them() {
        var split = Split.of(LINES, List.of(new OrderLine(ALMAVIVA, 1)), true).orElseThrow();

        assertThat(split.removed())
                .containsExactly(
                        new LineItem(
                                ALMAVIVA,
                                LocalizedText.of("Almaviva"),
                                30_000,
                                1,
                                null,
                                333,
                                0,
                                null,
                                0));
        assertThat(split.rest())
                .containsExactly(
                        new LineItem(
                                ALMAVIVA,
                                LocalizedText.of("Almaviva"),
                                30_000,
                                2,
                                null,
                                667,
                                0,
                                null,
                                0),
                        LINES.getLast());
        assertThat(priceOf(split.removed()) + priceOf(split.rest())).isEqualTo(110_000 - 1_222);
    }

    @Test
    void one_by_one_everything_comes_back_to_the_won() {
        var lines = LINES;
        long refunded = 0;
        for (var wine : List.of(ALMAVIVA, BAROLO, ALMAVIVA, ALMAVIVA)) {
            var split = Split.of(lines, List.of(new OrderLine(wine, 1)), true).orElseThrow();
            refunded += priceOf(split.removed());
            lines = split.rest();
        }

        assertThat(refunded).isEqualTo(110_000 - 1_222);
        assertThat(lines).allMatch(line -> line.quantity() == 0 && line.price() == 0);
    }

    @Test
    void units_that_are_not_sold_again_are_remembered() {
        var split = Split.of(LINES, List.of(new OrderLine(BAROLO, 1)), false).orElseThrow();

        assertThat(split.rest().getLast())
                .isEqualTo(
                        new LineItem(
                                BAROLO,
                                LocalizedText.of("Barolo"),
                                20_000,
                                0,
                                null,
                                0,
                                1,
                                null,
                                0));
    }

    @Test
    void an_order_gives_up_no_more_than_it_has() {
        assertThat(Split.of(LINES, List.of(new OrderLine(BAROLO, 2)), true)).isEmpty();
        assertThat(
                        Split.of(
                                LINES,
                                List.of(new OrderLine(ALMAVIVA, 2), new OrderLine(ALMAVIVA, 2)),
                                true))
                .isEmpty();
        assertThat(Split.of(LINES, List.of(new OrderLine(new ProductId(new UUID(0, 3)), 1)), true))
                .isEmpty();
    }

    private static long priceOf(List<LineItem> lines) {
        return lines.stream().mapToLong(LineItem::price).sum();
    }
}

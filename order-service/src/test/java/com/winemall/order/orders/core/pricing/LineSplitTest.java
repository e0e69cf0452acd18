package com.winemall.order.orders.core.pricing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LineSplitTest {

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
                            0,
                            null,
                            0),
                    new LineItem(
                            BAROLO,
                            LocalizedText.of("Barolo"),
                            20_000,
                            1,
                            null,
                            222,
                            0,
                            null,
                            0,
                            null,
                            0));

    @Test
    void the_removed_units_and_the_rest_add_up() {
        var split = LineSplit.of(LINES, List.of(new OrderLine(ALMAVIVA, 1))).orElseThrow();

        assertThat(split.removedUnits()).containsExactly(new OrderLine(ALMAVIVA, 1));
        assertThat(split.remaining()).extracting(LineItem::quantity).containsExactly(2, 1);
    }

    @Test
    void an_order_gives_up_no_more_than_it_has() {
        assertThat(LineSplit.of(LINES, List.of(new OrderLine(BAROLO, 2)))).isEmpty();
        assertThat(
                        LineSplit.of(
                                LINES,
                                List.of(new OrderLine(ALMAVIVA, 2), new OrderLine(ALMAVIVA, 2))))
                .isEmpty();
        assertThat(LineSplit.of(LINES, List.of(new OrderLine(new ProductId(new UUID(0, 3)), 1))))
                .isEmpty();
    }
}

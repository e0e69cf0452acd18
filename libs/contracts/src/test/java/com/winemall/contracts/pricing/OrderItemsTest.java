package com.winemall.contracts.pricing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms.Part;
import com.winemall.contracts.pricing.PricedLine.CaseWine;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// An order of two cases with two reds and a white each, and three single reds.
class OrderItemsTest {

    private static final ProductId RED = new ProductId(new UUID(0, 1));
    private static final ProductId WHITE = new ProductId(new UUID(0, 2));
    private static final UUID TRIO_ID = new UUID(1, 1);
    private static final LocalizedText TRIO = LocalizedText.of("Trio");
    private static final PriceTerms TERMS =
            new PriceTerms(
                    List.of(),
                    List.of(),
                    List.of(
                            new PriceTerms.MixedCase(
                                    TRIO_ID,
                                    TRIO,
                                    3_600,
                                    2,
                                    List.of(new Part(RED, 2), new Part(WHITE, 1)))));

    private final OrderItems items = OrderItems.of(TERMS, units(7, 2));

    @Test
    void complete_cases_are_one_item_and_the_other_bottles_are_singles() {
        assertThat(linesOf(items.bought())).containsExactly(trios(2), red(3));
    }

    @Test
    void a_wine_that_is_in_a_case_too_loses_its_singles_first() {
        assertThat(linesOf(items.removed(units(7, 2), units(5, 2)))).containsExactly(red(2));
        assertThat(linesOf(items.remaining(units(5, 2)))).containsExactly(trios(2), red(1));
    }

    @Test
    void the_bottles_of_a_whole_case_leave_as_that_case() {
        assertThat(linesOf(items.removed(units(7, 2), units(5, 1)))).containsExactly(trios(1));
        assertThat(linesOf(items.remaining(units(5, 1)))).containsExactly(trios(1), red(3));
    }

    @Test
    void the_bottles_of_an_opened_case_keep_its_name() {
        assertThat(linesOf(items.removed(units(7, 2), units(7, 1))))
                .containsExactly(white(1).withCaseName(TRIO));
        assertThat(linesOf(items.remaining(units(7, 1))))
                .containsExactly(trios(1), red(2).withCaseName(TRIO), red(3));
    }

    @Test
    void the_items_always_have_exactly_the_units_that_remain_or_leave() {
        for (int before = 0; before < 8 * 3; before++) {
            var kept = units(before / 3, before % 3);
            assertThat(sumOf(items.remaining(kept))).isEqualTo(kept);
            for (int reds = 0; reds <= before / 3; reds++) {
                for (int whites = 0; whites <= before % 3; whites++) {
                    assertThat(sumOf(items.removed(kept, units(reds, whites))))
                            .isEqualTo(units(before / 3 - reds, before % 3 - whites));
                }
            }
        }
    }

    private static Map<ProductId, Integer> sumOf(List<OrderItems.Item> parts) {
        return units(
                parts.stream().mapToInt(it -> it.unitsOf(RED)).sum(),
                parts.stream().mapToInt(it -> it.unitsOf(WHITE)).sum());
    }

    private static List<PricedLine> linesOf(List<OrderItems.Item> parts) {
        return OrderItems.linesOf(parts, wine -> wine.equals(RED) ? red(0) : white(0));
    }

    private static Map<ProductId, Integer> units(int reds, int whites) {
        return Map.of(RED, reds, WHITE, whites);
    }

    private static PricedLine trios(int quantity) {
        return new PricedLine(new ProductId(TRIO_ID), TRIO, 4_000, quantity, 3)
                .withContents(
                        List.of(
                                new CaseWine(RED, red(0).title(), 2 * quantity),
                                new CaseWine(WHITE, white(0).title(), quantity)));
    }

    private static PricedLine red(int quantity) {
        return new PricedLine(RED, LocalizedText.of("Red"), 1_000, quantity);
    }

    private static PricedLine white(int quantity) {
        return new PricedLine(WHITE, LocalizedText.of("White"), 2_000, quantity);
    }
}

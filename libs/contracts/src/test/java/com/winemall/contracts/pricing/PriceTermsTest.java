package com.winemall.contracts.pricing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms.Part;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.PriceTerms.Saving;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PriceTermsTest {

    private static final ProductId RED = new ProductId(new UUID(0, 1));
    private static final ProductId WHITE = new ProductId(new UUID(0, 2));
    private static final ProductId REDUCED = new ProductId(new UUID(0, 3));
    private static final ProductId GIFT_BOX = new ProductId(new UUID(0, 4));
    private static final List<PriceTerms.Wine> WINES =
            List.of(
                    new PriceTerms.Wine(RED, "RED", false),
                    new PriceTerms.Wine(WHITE, "WHITE", false),
                    new PriceTerms.Wine(REDUCED, "RED", true));
    private static final LocalizedText TITLE = LocalizedText.of("A wine");
    private static final LocalizedText TRIO = LocalizedText.of("Trio");
    private static final UUID TRIO_ID = new UUID(1, 1);
    private static final Rule TWELVE =
            new Rule(LocalizedText.of("Any twelve"), 10, 12, WineSelection.ALL);

    @Test
    void a_rule_applies_from_its_minimum_across_all_lines() {
        var terms = termsOf(TWELVE);

        assertThat(terms.savingsOn(List.of(red(6), white(5)))).isEmpty();
        assertThat(terms.savingsOn(List.of(red(6), white(6))))
                .containsExactly(
                        new Saving(RED, TWELVE.name(), 600),
                        new Saving(WHITE, TWELVE.name(), 1_200));
    }

    @Test
    void a_pack_counts_with_its_bottles_and_each_unit_is_rounded_down() {
        var twoPacks = new PricedLine(RED, TITLE, 5_999, 2, 6);

        assertThat(termsOf(TWELVE).savingsByWine(List.of(twoPacks)))
                .isEqualTo(Map.of(RED, 2 * 599L));
    }

    @Test
    void a_reduced_wine_counts_but_gets_nothing() {
        var lines = List.of(red(1), new PricedLine(REDUCED, TITLE, 500, 11));

        assertThat(termsOf(TWELVE).savingsByWine(lines)).isEqualTo(Map.of(RED, 100L));
    }

    @Test
    void goods_neither_count_nor_get_a_discount() {
        var box = new PricedLine(GIFT_BOX, TITLE, 500, 1, 0);

        assertThat(termsOf(TWELVE).savingsOn(List.of(red(11), box))).isEmpty();
        assertThat(termsOf(TWELVE).savingsByWine(List.of(red(12), box)))
                .isEqualTo(Map.of(RED, 1_200L));
    }

    @Test
    void each_line_gets_only_its_best_rule_and_only_selected_wines_count() {
        var whites =
                new Rule(
                        LocalizedText.of("Six whites"),
                        15,
                        6,
                        new WineSelection(List.of("WHITE"), List.of()));
        var terms = termsOf(TWELVE, whites);

        assertThat(terms.savingsByWine(List.of(red(7), white(5))))
                .isEqualTo(Map.of(RED, 700L, WHITE, 1_000L));
        assertThat(terms.savingsByWine(List.of(red(6), white(6))))
                .isEqualTo(Map.of(RED, 600L, WHITE, 1_800L));
    }

    @Test
    void a_mixed_case_shares_its_saving_by_list_price_without_losing_a_unit() {
        assertThat(trios(2, 3_499).savingsOn(List.of(red(4), white(2))))
                .containsExactly(new Saving(RED, TRIO, 2 * 250), new Saving(WHITE, TRIO, 2 * 251));
    }

    @Test
    void a_mixed_case_never_costs_more_than_its_wines() {
        assertThat(trios(1, 4_001).savingsOn(List.of(red(2), white(1)))).isEmpty();
    }

    @Test
    void only_complete_cases_that_were_ordered_save_anything() {
        var oneCase = Map.of(RED, 200L, WHITE, 200L);

        assertThat(trios(2, 3_600).savingsByWine(List.of(red(3), white(2)))).isEqualTo(oneCase);
        assertThat(trios(1, 3_600).savingsByWine(List.of(red(4), white(2)))).isEqualTo(oneCase);
    }

    @Test
    void a_mixed_case_gets_the_discount_on_its_bottles_if_that_is_better_than_its_price() {
        var three = new Rule(LocalizedText.of("Any three"), 20, 3, WineSelection.ALL);
        var lines = List.of(red(2), white(1));

        assertThat(trios(1, 3_600, three).savingsByName(lines))
                .containsExactly(new NamedSaving(three.name(), 800));
        assertThat(trios(1, 3_200, three).savingsByName(lines))
                .containsExactly(new NamedSaving(TRIO, 800));
    }

    @Test
    void the_bottles_of_a_mixed_case_count_towards_a_rule() {
        var terms = trios(1, 3_000, TWELVE);

        assertThat(terms.savingsByName(List.of(red(10), white(1))))
                .containsExactly(new NamedSaving(TRIO, 1_000));
        assertThat(terms.savingsByName(List.of(red(11), white(1))))
                .containsExactly(new NamedSaving(TRIO, 1_000), new NamedSaving(TWELVE.name(), 900));
    }

    @Test
    void the_bottles_of_a_stored_case_that_is_not_discountable_neither_count_nor_get_a_rule() {
        var today = trios(1, 3_600, TWELVE);
        var terms = today.withCases(List.of(today.cases().getFirst().withDiscountable(null)));

        assertThat(terms.savingsByWine(List.of(red(13), white(1))))
                .isEqualTo(Map.of(RED, 200L, WHITE, 200L));
        assertThat(terms.savingsByWine(List.of(red(14), white(1))))
                .isEqualTo(Map.of(RED, 200L + 1_200, WHITE, 200L));
    }

    private static PriceTerms termsOf(Rule... rules) {
        return new PriceTerms(WINES, List.of(rules), List.of());
    }

    /// Cases of two reds and a white, which cost 4,000 as singles.
    private static PriceTerms trios(int quantity, long price, Rule... rules) {
        var parts = List.of(new Part(RED, 2), new Part(WHITE, 1));
        return new PriceTerms(
                WINES,
                List.of(rules),
                List.of(new PriceTerms.MixedCase(TRIO_ID, TRIO, price, quantity, parts)));
    }

    private static PricedLine red(int quantity) {
        return new PricedLine(RED, TITLE, 1_000, quantity);
    }

    private static PricedLine white(int quantity) {
        return new PricedLine(WHITE, TITLE, 2_000, quantity);
    }
}

package com.winemall.product.discounts;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.product.discounts.PriceQuote.NextDiscount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// With this many rules, comparing each with each other, or searching the wines for each rule and
/// line, would exceed the timeout.
@Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PriceQuoteTest {

    private static final int RULES = 100_000;
    private static final LocalizedText NAME = LocalizedText.of("Dozen");

    private final List<PricedLine> lines =
            Stream.generate(() -> new PricedLine(new ProductId(UUID.randomUUID()), NAME, 1_000, 1))
                    .limit(PriceRequest.LINES_MAX)
                    .toList();

    @Test
    void the_next_discount_is_found_in_linear_time() {
        var quote =
                PriceQuote.of(
                        new PriceQuoteRequest(List.of(), null, null, null, null),
                        lines,
                        terms(),
                        100);

        assertThat(quote.saving()).isEqualTo(10_000);
        assertThat(quote.next()).isEqualTo(new NextDiscount(NAME, 15, 20));
    }

    @Test
    void the_discounts_of_a_wine_are_found_in_linear_time() {
        assertThat(WineDiscount.of(lines.getFirst(), terms()))
                .containsExactly(
                        new WineDiscount(NAME, 5, 2, 1_900, 2),
                        new WineDiscount(NAME, 10, 12, 10_800, 12),
                        new WineDiscount(NAME, 15, 120, 102_000, 120));
    }

    private PriceTerms terms() {
        List<Rule> rules =
                new ArrayList<>(
                        Collections.nCopies(RULES, new Rule(NAME, 5, 2, WineSelection.ALL)));
        rules.add(new Rule(NAME, 4, 6, WineSelection.ALL));
        rules.add(new Rule(NAME, 10, 12, WineSelection.ALL));
        rules.add(new Rule(NAME, 15, 120, WineSelection.ALL));
        var wines = lines.stream().map(it -> new PriceTerms.Wine(it.productId(), "RED", false));
        return new PriceTerms(wines.toList(), rules, List.of());
    }
}

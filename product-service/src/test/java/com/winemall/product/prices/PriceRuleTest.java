package com.winemall.product.prices;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.prices.PriceChangeLine.Outcome;
import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriceRuleTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # price, percent, roundTo, ending, outcome, new price
                    2490,       5,      ,     ,   PLANNED,   2615
                    2490,       5,      10,   ,   PLANNED,   2610
                    2490,       5,      100,  90, PLANNED,   2590
                    2490,       -12.5,  100,  99, PLANNED,   2199
                    39000,      3.3,    100,  ,   PLANNED,   40300
                    39000,      -10,    1000, 900, PLANNED,  34900
                    1000,       5,      100,  ,   PLANNED,   1100
                    2490,       1,      100,  90, UNCHANGED,
                    2420,       1,      100,  ,   UNCHANGED,
                    2480,       -1,     100,  ,   UNCHANGED,
                    30,         10,     100,  ,   UNCHANGED,
                    2490,       -99,    100,  ,   TOO_LOW,
                    1000000000, 1000,   ,     ,   TOO_HIGH,
                    """)
    void a_percentage_is_rounded_to_the_nearest_price_but_never_in_the_wrong_direction(
            long price, BigDecimal percent, Long roundTo, Long ending, Outcome outcome, Long next) {
        var rule = new PriceRule(percent, null, null, roundTo, ending);

        assertThat(rule.applyTo(price, 6)).isEqualTo(new PriceRule.Result(outcome, next));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # price, pack size, amount, perBottle, outcome, new price
                    2490,      1,  100,        ,      PLANNED,  2590
                    13200,     6,  100,        ,      PLANNED,  13800
                    13200,     6,  100,        false, PLANNED,  13300
                    500,       1,  -499,       ,      PLANNED,  1
                    500,       1,  -500,       ,      TOO_LOW,
                    2400,      6,  -500,       ,      TOO_LOW,
                    999999999, 1,  1,          ,      PLANNED,  1000000000
                    100,       99, 1000000000, ,      TOO_HIGH,
                    """)
    void an_amount_counts_for_each_bottle_and_keeps_the_price_within_its_bounds(
            long price, int packSize, long amount, Boolean perBottle, Outcome outcome, Long next) {
        var rule = new PriceRule(null, amount, perBottle, null, null);

        assertThat(rule.applyTo(price, packSize)).isEqualTo(new PriceRule.Result(outcome, next));
    }
}

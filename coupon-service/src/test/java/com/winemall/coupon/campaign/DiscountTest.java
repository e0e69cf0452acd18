package com.winemall.coupon.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.winemall.contracts.pricing.PromoCodeTerms;
import java.math.BigInteger;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscountTest {

    private static final long SEED = 20_260_517;

    @ParameterizedTest
    @CsvSource({
        "1000, 0, 0",
        "1000, 999, 999",
        "1000, 1000, 1000",
        "1000, 1001, 1000",
        "1, 9223372036854775807, 1",
        "9223372036854775807, 50, 50"
    })
    void an_amount_is_limited_by_the_subtotal(long amount, long subtotal, long discount) {
        assertThat(amountOff(amount).discountOn(subtotal)).isEqualTo(discount);
    }

    @ParameterizedTest
    @CsvSource({
        "10, , 0, 0",
        "10, , 9, 0",
        "10, , 10, 1",
        "10, , 19, 1",
        "33, , 100, 33",
        "33, , 101, 33",
        "33, , 104, 34",
        "99, , 1, 0",
        "100, , 12345, 12345",
        "100, , 9223372036854775807, 9223372036854775807",
        "50, 500, 999, 499",
        "50, 500, 1000, 500",
        "50, 500, 1001, 500",
        "50, 500, 1000000, 500",
        "100, 1, 50, 1"
    })
    void a_percentage_is_rounded_down_and_limited_by_its_maximum(
            long percent, Long max, long subtotal, long discount) {
        assertThat(percentOff(percent, max).discountOn(subtotal)).isEqualTo(discount);
    }

    @Test
    void a_percentage_is_exact_for_any_subtotal() {
        subtotals()
                .forEach(subtotal -> {
                    for (int percent = 1; percent <= 100; percent++) {
                        var exact =
                                BigInteger.valueOf(subtotal)
                                        .multiply(BigInteger.valueOf(percent))
                                        .divide(BigInteger.valueOf(100));

                        long discount = percentOff(percent, null).discountOn(subtotal);

                        assertThat(discount)
                                .as("%d %% of %d (seed %d)", percent, subtotal, SEED)
                                .isEqualTo(exact.longValueExact());
                    }
                });
    }

    @Test
    void a_discount_is_between_0_and_the_subtotal_and_never_falls_with_it() {
        var random = new Random(SEED);
        subtotals()
                .forEach(subtotal -> {
                    long some = random.nextLong(1, 1L << random.nextInt(1, 62));
                    var discounts =
                            new PromoCodeTerms[] {
                                amountOff(some),
                                percentOff(random.nextInt(1, 101), null),
                                percentOff(random.nextInt(1, 101), some)
                            };
                    for (var discount : discounts) {
                        assertThat(discount.discountOn(subtotal))
                                .as("%s of %d (seed %d)", discount, subtotal, SEED)
                                .isBetween(0L, subtotal)
                                .isGreaterThanOrEqualTo(discount.discountOn(subtotal / 2));
                    }
                });
    }

    @Test
    void a_negative_subtotal_is_rejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> amountOff(1).discountOn(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> percentOff(1, null).discountOn(-1));
    }

    /// Small ones, large ones, and those beside powers of two and multiples of a hundred.
    private static LongStream subtotals() {
        var random = new Random(SEED);
        return LongStream.concat(
                LongStream.concat(
                        LongStream.rangeClosed(0, 300),
                        LongStream.of(Long.MAX_VALUE, Long.MAX_VALUE - 1, Long.MAX_VALUE / 100)),
                LongStream.generate(() -> random.nextLong(0, 1L << random.nextInt(1, 63)))
                        .limit(1_000));
    }

    private static PromoCodeTerms amountOff(long amount) {
        return new Discount(Discount.Kind.AMOUNT, amount, null).on(EligibleLines.ALL);
    }

    private static PromoCodeTerms percentOff(long percent, @Nullable Long max) {
        return new Discount(Discount.Kind.PERCENT, percent, max).on(EligibleLines.ALL);
    }
}

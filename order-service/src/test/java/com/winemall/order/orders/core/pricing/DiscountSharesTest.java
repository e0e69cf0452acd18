package com.winemall.order.orders.core.pricing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiscountSharesTest {

    @Test
    void each_line_gets_its_share_and_no_won_is_left_over() {
        var lines =
                DiscountShares.add(
                        List.of(line(10_000, 1), line(10_000, 1), line(10_000, 1)), 1_000);

        assertThat(lines).extracting(LineItem::discount).containsExactly(333L, 333L, 334L);
    }

    @Test
    void any_shares_add_up_and_none_is_more_than_its_line_costs() {
        var random = new Random(7);
        for (int i = 0; i < 10_000; i++) {
            var lines =
                    IntStream.range(0, 1 + random.nextInt(20))
                            .mapToObj(_ ->
                                    line(
                                            1 + random.nextLong(1_000_000_000),
                                            1 + random.nextInt(999)))
                            .toList();
            long all = lines.stream().mapToLong(LineItem::amount).sum();
            long discount = random.nextLong(all + 1);

            var shared = DiscountShares.add(lines, discount);

            assertThat(shared.stream().mapToLong(LineItem::discount).sum()).isEqualTo(discount);
            assertThat(shared).allMatch(line -> line.discount() >= 0 && line.price() >= 0);
            assertThat(DiscountShares.add(lines, discount)).isEqualTo(shared);
        }
    }

    @Test
    void a_second_discount_is_shared_by_what_the_lines_still_cost() {
        var free = line(10_000, 1).plusCouponShare(10_000);

        assertThat(DiscountShares.add(List.of(free, line(10_000, 1)), 500))
                .extracting(LineItem::discount)
                .containsExactly(10_000L, 500L);
    }

    @Test
    void a_discount_above_the_price_is_rejected() {
        assertThatThrownBy(() -> DiscountShares.add(List.of(line(10, 1)), 11))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static LineItem line(long unitPrice, int quantity) {
        return new LineItem(
                new ProductId(new UUID(0, unitPrice)),
                LocalizedText.of("A wine"),
                unitPrice,
                quantity,
                null,
                0,
                0,
                null,
                0,
                null,
                0);
    }
}

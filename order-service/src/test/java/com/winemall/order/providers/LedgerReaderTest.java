package com.winemall.order.providers;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.providers.LedgerReader.Slice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerReaderTest {

    private static final Instant FROM = Instant.parse("2026-12-01T00:00:00Z");
    private static final Instant UNTIL = FROM.plus(Duration.ofDays(3));

    private final InMemoryPaymentProvider provider = new InMemoryPaymentProvider();

    @Test
    void three_quiet_days_take_one_request() {
        var order = paidAt(FROM.plusSeconds(5));

        assertThat(slices())
                .singleElement()
                .satisfies(it -> assertThat(it.entries()).containsOnlyKeys(order));
        assertThat(provider.ledgerRequests()).isOne();
    }

    @Test
    void a_sale_is_read_in_short_slices_that_leave_nothing_out() {
        var sale = FROM.plus(Duration.ofHours(30));
        var orders =
                IntStream.range(0, 1_000).mapToObj(i -> paidAt(sale.plusSeconds(2L * i))).toList();

        var slices = slices();

        assertThat(slices).flatMap(it -> it.entries().keySet()).containsAll(orders);
        assertThat(slices).allMatch(it -> it.entries().size() <= 360);
        assertThat(
                        slices.stream()
                                .map(it -> Duration.between(it.from(), it.until()))
                                .reduce(Duration::plus))
                .contains(Duration.between(FROM, UNTIL));
    }

    private OrderId paidAt(Instant time) {
        var order = new OrderId(UUID.randomUUID());
        provider.chargeLate(order, 1_000);
        provider.changedAt(order, time);
        return order;
    }

    private List<Slice> slices() {
        List<Slice> slices = new ArrayList<>();
        new LedgerReader(provider).forEachSlice(FROM, UNTIL, slices::add);
        return slices;
    }
}

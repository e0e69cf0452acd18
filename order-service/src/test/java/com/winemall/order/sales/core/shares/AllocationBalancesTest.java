package com.winemall.order.sales.core.shares;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AllocationBalancesTest {

    private static final CustomerId KIM = customer(3);
    private static final CustomerId LEE = customer(2);
    private static final CustomerId PARK = customer(1);

    private static final List<Share> REQUESTS =
            List.of(request(KIM, 0, 6), request(LEE, 1, 1), request(PARK, 2, 2));

    @Test
    void requests_get_units_round_robin_in_the_order_of_the_list() {
        var balances = new AllocationBalances(REQUESTS, List.of());

        assertThat(balances.deal(2)).containsExactly(entry(KIM, 1), entry(LEE, 1));
        assertThat(balances.deal(6)).containsExactly(entry(KIM, 3), entry(LEE, 1), entry(PARK, 2));
        assertThat(balances.deal(99)).containsExactly(entry(KIM, 6), entry(LEE, 1), entry(PARK, 2));
    }

    @Test
    void a_unit_that_comes_back_goes_to_whose_turn_it_is() {
        var balances =
                new AllocationBalances(REQUESTS, List.of(granted(KIM, AllocationOrder.State.PAID)));

        assertThat(balances.deal(2)).containsExactly(entry(LEE, 1), entry(PARK, 1));
    }

    @Test
    void a_customer_who_did_not_pay_or_has_left_is_skipped() {
        var shares =
                List.of(
                        request(KIM, 0, 6),
                        new Share(LEE, 1, 0, 1, 0, 0, false, false, true),
                        request(PARK, 2, 2));
        var balances =
                new AllocationBalances(shares, List.of(granted(KIM, AllocationOrder.State.ENDED)));

        assertThat(balances.deal(5)).containsExactly(entry(PARK, 2));
    }

    private static Share request(CustomerId customer, int position, int units) {
        return Share.of(customer, position, 0).withRequested(units);
    }

    @Test
    void units_that_a_customer_returned_go_to_the_other_requests() {
        var order = new OrderId(UUID.randomUUID());
        var reduced =
                new AllocationOrder(
                        AllocationLogEntry.Action.GRANTED,
                        KIM,
                        order,
                        3,
                        1,
                        null,
                        AllocationOrder.State.PAID);
        var balances = new AllocationBalances(REQUESTS, List.of(reduced));

        assertThat(balances.units(AllocationOrder::hasUnits)).isOne();
        assertThat(balances.deal(9)).containsExactly(entry(LEE, 1), entry(PARK, 2));
    }

    private static AllocationOrder granted(CustomerId customer, AllocationOrder.State state) {
        return new AllocationOrder(
                AllocationLogEntry.Action.GRANTED,
                customer,
                new OrderId(UUID.randomUUID()),
                1,
                1,
                null,
                state);
    }

    private static CustomerId customer(int number) {
        return new CustomerId(new UUID(0, number));
    }
}

package com.winemall.order.orders.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.orders.queries.BuyerRepository;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// In these tests, version n of the user is from n seconds after [#START].
@OrderServiceTest
class AccountBlocksIT {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final AccountBlockRepository blocks;
    private final BuyerRepository buyers;

    AccountBlocksIT(AccountBlockRepository blocks, BuyerRepository buyers) {
        this.blocks = blocks;
        this.buyers = buyers;
    }

    @Test
    void a_block_lasts_until_it_is_lifted_and_a_later_change_does_not_prolong_it() {
        blocks.record(List.of(change(3, false), change(4, false)));
        assertThat(wasBlockedSince(0)).isFalse();

        blocks.record(List.of(change(5, true)));
        assertThat(wasBlockedSince(100)).isTrue();

        blocks.record(List.of(change(6, false)));
        blocks.record(List.of(change(8, false)));
        assertThat(wasBlockedSince(6)).isTrue();
        assertThat(wasBlockedSince(7)).isFalse();
    }

    @Test
    void a_block_that_arrives_after_its_end_does_not_begin() {
        blocks.record(List.of(change(6, false)));
        blocks.record(List.of(change(5, true)));
        assertThat(wasBlockedSince(7)).isFalse();

        blocks.record(List.of(change(8, false)));
        blocks.record(List.of(change(7, true)));
        assertThat(wasBlockedSince(9)).isFalse();
    }

    private CustomerChanged change(long version, boolean isBlocked) {
        var accountState =
                new AccountState(
                        List.of(), false, false, null, null, isBlocked ? "hash" : null, null);
        var at = START.plusSeconds(version);
        return new CustomerChanged(
                customer, version, "jane@example.com", "Jane", "en", at, accountState);
    }

    private boolean wasBlockedSince(long second) {
        return buyers.wasBlockedSince(customer, START.plusSeconds(second));
    }
}

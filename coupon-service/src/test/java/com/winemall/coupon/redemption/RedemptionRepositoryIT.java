package com.winemall.coupon.redemption;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.Redemption.DiscountCodeUse;
import com.winemall.coupon.redemption.Redemption.State;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@CouponServiceTest
class RedemptionRepositoryIT {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00.123456Z");

    @Test
    void a_redemption_in_any_state_is_read_as_it_was_stored(
            @Autowired RedemptionRepository redemptions,
            @Autowired JdbcClient jdbc,
            @Autowired TransactionOperations transaction) {
        var codeId = new CampaignId(UUID.randomUUID());
        var customer = new CustomerId(UUID.randomUUID());
        var wines = List.of(new ProductId(UUID.randomUUID()), new ProductId(UUID.randomUUID()));
        var limited = new DiscountCodeUse(codeId, 2, customer, "hash", 3_000, wines);
        var unlimited = new DiscountCodeUse(codeId, 1, customer, null, 0, null);
        var coupon = NormalizedCode.random(new SecureRandom());
        var stored =
                List.of(
                        redemption(coupon, new State.Redeemed(500, NOW, null, null)),
                        redemption(
                                null,
                                new State.Redeemed(
                                        600,
                                        NOW,
                                        limited,
                                        new PromoCodeTerms(10, 600L, WineSelection.ALL, true))),
                        redemption(
                                null,
                                new State.Returned(new State.Redeemed(0, NOW, unlimited, null))),
                        redemption(coupon, new State.Returned(null)),
                        redemption(coupon, new State.Rejected(PromoCodeProblem.USED)));
        var orders = stored.stream().map(Redemption::orderId).collect(toSet());

        var read =
                transaction.execute(status -> {
                    status.setRollbackOnly();
                    jdbc.sql(
                                    """
                                    insert into discount_code (id, code, discount_type, discount_value,
                                                               minimum_subtotal, full_price_only, created_at)
                                    values (?, 'STORED', 'AMOUNT', 600, 0, false, now())
                                    """)
                            .param(codeId.value())
                            .update();
                    redemptions.store(stored, NOW);
                    return redemptions.redemptionsOf(List.of(), orders);
                });

        assertThat(read).containsExactlyInAnyOrderElementsOf(stored);
    }

    private static Redemption redemption(@Nullable NormalizedCode code, State state) {
        return new Redemption(new OrderId(UUID.randomUUID()), code, state);
    }
}

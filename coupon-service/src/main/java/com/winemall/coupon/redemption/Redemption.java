package com.winemall.coupon.redemption;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.coupon.code.NormalizedCode;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of an order's coupon. An order has at most one, so its id makes duplicated and
/// reordered commands harmless.
///
/// @param code the coupon code, or null if the input is malformed or a discount code
@RecordBuilder
public record Redemption(OrderId orderId, @Nullable NormalizedCode code, State state)
        implements RedemptionBuilder.With {

    Redemption to(State next) {
        return withState(next);
    }

    /// Returns the redemption, even if the coupon was returned since; null if it was never
    /// redeemed.
    State.@Nullable Redeemed redeemed() {
        return switch (state) {
            case State.Redeemed redeemed -> redeemed;
            case State.Returned(var previous) -> previous;
            case State.Rejected _ -> null;
        };
    }

    /// A snapshot of a discount code's terms, so that an edit cannot change a repeated reply.
    ///
    /// @param mailboxHash the keyed hash of the customer's mailbox; null if it was unconfirmed
    /// @param minimumSubtotal the code's minimum subtotal, in minor units
    /// @param eligibleProductIds the order's eligible wines; null if the code is not limited
    public record DiscountCodeUse(
            CampaignId codeId,
            int codeRevision,
            CustomerId customer,
            @Nullable String mailboxHash,
            long minimumSubtotal,
            @Nullable List<ProductId> eligibleProductIds) {}

    public sealed interface State {

        /// @param discount the discount, in minor units
        /// @param use the use of a discount code, or null for a customer's own coupon
        /// @param terms the terms that gave the discount; null if they were not recorded
        record Redeemed(
                long discount,
                Instant since,
                @Nullable DiscountCodeUse use,
                @Nullable PromoCodeTerms terms)
                implements State {}

        /// The coupon was rejected. The rejection is final for this order.
        record Rejected(PromoCodeProblem problem) implements State {}

        /// The order has ended. The row is retained, so that a `RedeemCoupon` that arrives after
        /// the `ReturnCoupon` is rejected.
        ///
        /// @param previous the earlier redemption, or null if the coupon was never redeemed
        record Returned(@Nullable Redeemed previous) implements State {}
    }
}

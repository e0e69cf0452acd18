package com.winemall.contracts.outcome;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A decision of the saga about an order.
public sealed interface OrderOutcome extends Message {

    OrderId orderId();

    /// The saga's version after this decision. Consumers ignore messages that are not newer.
    long version();

    CustomerId customerId();

    @Override
    default String key() {
        return orderId().toString();
    }

    /// Stock is reserved and the coupon redeemed: the customer can pay.
    ///
    /// @param promoCode the code in the order; without a discount if the coupon was no longer valid
    ///   when the order left the backorder queue
    /// @param subtotal the subtotal in minor units
    /// @param discount the discount in minor units
    /// @param total the amount to pay in minor units: subtotal - discount + delivery cost
    /// @param paymentDueAt the payment deadline
    /// @param promoCodeMinimum the subtotal that the redeemed coupon requires, in minor units;
    ///   absent if there is none
    /// @param saleId the sale that the order comes from; absent for the catalogue
    /// @param won true if the order was won in a ballot, and otherwise absent
    /// @param priceTerms the terms whose savings are part of the discount; absent if there are none
    /// @param promoCodeEligibleProductIds the wines that the promo code discounts; absent for all
    /// @param unattended true if the customer learns of the order by email, so that the payment
    ///   window starts when that is sent; otherwise absent
    record OrderCompleted(
            OrderId orderId,
            long version,
            CustomerId customerId,
            List<PricedLine> lines,
            @Nullable PromoCode promoCode,
            long subtotal,
            long discount,
            long total,
            boolean reservedAfterWait,
            Instant paymentDueAt,
            @Nullable Long promoCodeMinimum,
            @Nullable SaleId saleId,
            @Nullable Boolean won,
            @Nullable PriceTerms priceTerms,
            @Nullable List<ProductId> promoCodeEligibleProductIds,
            @Nullable Boolean unattended)
            implements OrderOutcome {
        public OrderCompleted {
            lines = List.copyOf(lines);
        }
    }

    /// The order is backordered. Resent when its position changes.
    ///
    /// @param position the 1-based position in the backorder queue
    record OrderBackordered(
            OrderId orderId,
            long version,
            CustomerId customerId,
            ProductId productId,
            LocalizedText title,
            int position,
            Instant waitUntil)
            implements OrderOutcome {}

    /// The units of the order left the stock: the payment can be captured.
    record OrderStockCommitted(OrderId orderId, long version, CustomerId customerId)
            implements OrderOutcome {}

    /// The stock of an adjusted order is settled.
    ///
    /// @param version the saga version, which this outcome does not change
    /// @param orderVersion the order version after the adjustment
    record OrderStockAdjusted(
            OrderId orderId, long version, CustomerId customerId, long orderVersion)
            implements OrderOutcome {}

    /// The order is cancelled, and its stock and coupon are released.
    ///
    /// @param shortages the lines without enough stock, for STOCK_OUT and PRODUCT_NOT_FOUND
    /// @param promoCodeProblem the rejection reason, for PROMO_CODE_REJECTED
    /// @param note the customer's or operator's comment
    /// @param message the operator's message to the customer
    /// @param replacement true if this was a replacement order; otherwise absent
    record OrderCanceled(
            OrderId orderId,
            long version,
            CustomerId customerId,
            CancelReason reason,
            List<Shortage> shortages,
            @Nullable PromoCodeProblem promoCodeProblem,
            @Nullable String note,
            Instant at,
            @Nullable String message,
            @Nullable Boolean replacement)
            implements OrderOutcome {
        public OrderCanceled {
            shortages = List.copyOf(shortages);
        }

        /// Creates an outcome without a message for the customer.
        public OrderCanceled(
                OrderId orderId,
                long version,
                CustomerId customerId,
                CancelReason reason,
                List<Shortage> shortages,
                @Nullable PromoCodeProblem promoCodeProblem,
                @Nullable String note,
                Instant at) {
            this(
                    orderId,
                    version,
                    customerId,
                    reason,
                    shortages,
                    promoCodeProblem,
                    note,
                    at,
                    null,
                    null);
        }
    }
}

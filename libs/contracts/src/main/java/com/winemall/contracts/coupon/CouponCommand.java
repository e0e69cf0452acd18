package com.winemall.contracts.coupon;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A saga command for an order's coupon.
public sealed interface CouponCommand extends Message {

    CommandId commandId();

    OrderId orderId();

    PromoCode promoCode();

    @Override
    default String key() {
        return orderId().toString();
    }

    /// Check whether the customer could use the coupon now. Other orders may use it meanwhile.
    ///
    /// @param mailboxHash the keyed hash of the customer's mailbox; absent if it is unconfirmed
    record CheckCoupon(
            CommandId commandId,
            OrderId orderId,
            CustomerId customerId,
            @Nullable String mailboxHash,
            PromoCode promoCode)
            implements CouponCommand {}

    /// Redeem the coupon for the order.
    ///
    /// @param mailboxHash the keyed hash of the customer's mailbox; absent if it is unconfirmed
    /// @param subtotal the list price of all lines in minor units, which is compared with the
    ///   minimum
    /// @param lines the lines after automatic discounts, from which the discount is calculated
    record RedeemCoupon(
            CommandId commandId,
            OrderId orderId,
            CustomerId customerId,
            @Nullable String mailboxHash,
            PromoCode promoCode,
            long subtotal,
            List<DiscountableLine> lines)
            implements CouponCommand {
        public RedeemCoupon {
            lines = List.copyOf(lines);
        }
    }

    /// An order line as a promo code sees it.
    ///
    /// @param type the wine type, such as `RED`; absent if it is unknown
    /// @param amount the line's price after automatic discounts, in minor units
    /// @param fullPrice whether the wine is neither reduced, nor discounted automatically or in a
    ///   mixed case
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record DiscountableLine(
            ProductId productId, @Nullable String type, long amount, boolean fullPrice) {

        public static List<DiscountableLine> allOf(List<PricedLine> lines, PriceTerms terms) {
            var savings = terms.savingsByWine(lines);
            return lines.stream()
                    .map(line -> {
                        long saving = savings.getOrDefault(line.productId(), 0L);
                        return new DiscountableLine(
                                line.productId(),
                                terms.typeOf(line.productId()),
                                line.amount() - saving,
                                terms.isFullPrice(line.productId(), saving));
                    })
                    .toList();
        }
    }

    /// Compensating command. The order was cancelled: make the coupon usable again. Also valid if
    /// `RedeemCoupon` has not arrived.
    record ReturnCoupon(CommandId commandId, OrderId orderId, PromoCode promoCode)
            implements CouponCommand {}
}

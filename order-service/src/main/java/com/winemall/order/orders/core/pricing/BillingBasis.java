package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import java.util.List;

/// The inputs from which `Box` computes what an order owes. They are sums, so they are independent
/// of event order. Amounts are in minor units.
///
/// @param promoCodeMinimum the coupon's minimum subtotal; 0 if there is none
/// @param promoCodeLapsed whether the coupon was returned, because the order lost all of its
///   discount
/// @param sent whether the order's delivery rate applies
/// @param lines the inputs per line, in bill order. They are stored only once the bill changes
/// @param goodwill the goodwill refunds for the whole order
/// @param deliveryGoodwill the goodwill refunds for delivery
/// @param deducted the amount that staff withheld from refunds
public record BillingBasis(
        long promoCodeMinimum,
        boolean promoCodeLapsed,
        boolean sent,
        List<Line> lines,
        long goodwill,
        long deliveryGoodwill,
        long deducted) {

    public static final BillingBasis NONE = of(0, false);

    public BillingBasis {
        lines = List.copyOf(lines);
    }

    /// Returns what has to be stored beside a bill that the saga has just priced.
    public static BillingBasis of(long promoCodeMinimum, boolean isSentForFree) {
        return new BillingBasis(promoCodeMinimum, false, isSentForFree, List.of(), 0, 0, 0);
    }

    /// Fills in the lines from the bill if they are not stored yet. That is the case until the bill
    /// changes for the first time.
    public BillingBasis completedBy(Bill bill) {
        return lines.isEmpty()
                ? with(bill.lines().stream().map(Line::of).toList())
                        .withSent(sent || bill.deliveryCost() > 0)
                : this;
    }

    /// @param byCustomer the units removed by the customer's choice; the others are the shop's
    ///   fault
    public BillingBasis without(List<OrderLine> units, List<OrderLine> byCustomer, boolean isPaid) {
        return with(
                lines.stream()
                        .map(it -> it.without(it.countIn(units), it.countIn(byCustomer), isPaid))
                        .toList());
    }

    public BillingBasis plusGoodwill(long amount, AmountFor subject) {
        return switch (subject) {
            case AmountFor.Wine(var wine) ->
                    with(
                            lines.stream()
                                    .map(it ->
                                            it.productId.equals(wine)
                                                    ? it.plusGoodwill(amount)
                                                    : it)
                                    .toList());
            case AmountFor.WholeOrder _ -> plus(amount, 0, 0);
            case AmountFor.Delivery _ -> plus(0, amount, 0);
        };
    }

    /// @param amount the deduction in minor units; negative to reverse an earlier one
    public BillingBasis plusDeduction(long amount) {
        return plus(0, 0, amount);
    }

    public BillingBasis withSent(boolean isSent) {
        return new BillingBasis(
                promoCodeMinimum,
                promoCodeLapsed,
                isSent,
                lines,
                goodwill,
                deliveryGoodwill,
                deducted);
    }

    public BillingBasis withPromoCodeLapsed(boolean hasLapsed) {
        return new BillingBasis(
                promoCodeMinimum, hasLapsed, sent, lines, goodwill, deliveryGoodwill, deducted);
    }

    private BillingBasis plus(long forOrder, long forDelivery, long deduction) {
        return new BillingBasis(
                promoCodeMinimum,
                promoCodeLapsed,
                sent,
                lines,
                goodwill + forOrder,
                deliveryGoodwill + forDelivery,
                deducted + deduction);
    }

    private BillingBasis with(List<Line> next) {
        return new BillingBasis(
                promoCodeMinimum,
                promoCodeLapsed,
                sent,
                next,
                goodwill,
                deliveryGoodwill,
                deducted);
    }

    public boolean keepsNothing() {
        return lines.stream().allMatch(it -> it.kept == 0);
    }

    /// Returns whether the order keeps units, and staff have refunded no amount for it. If such an
    /// order costs nothing, its coupon has paid for it.
    public boolean keepsUnitsWithoutGoodwill() {
        return !keepsNothing()
                && goodwill + deliveryGoodwill == 0
                && lines.stream().allMatch(it -> it.goodwill == 0);
    }

    /// Returns whether units were cancelled or refunded after the payment.
    public boolean hasRefundedUnits() {
        return lines.stream().anyMatch(it -> it.refunded > 0);
    }

    public Line lineOf(ProductId wine) {
        return lines.stream().filter(it -> it.productId.equals(wine)).findAny().orElseThrow();
    }

    /// What has become of the units of one wine.
    ///
    /// @param couponShare the coupon discount on all ordered units, in minor units
    /// @param removedByShop the units that have left the order through no choice of the customer
    /// @param refunded the units that have left the order since the payment
    /// @param refundedOnRequest the refunded units that were removed by the customer's choice
    /// @param goodwill what staff have refunded as amounts for this wine
    public record Line(
            ProductId productId,
            int ordered,
            long couponShare,
            int kept,
            int removedByShop,
            int refunded,
            int refundedOnRequest,
            long goodwill) {

        private static Line of(LineItem item) {
            return new Line(
                    item.productId(),
                    item.quantity(),
                    item.couponShare(),
                    item.quantity(),
                    0,
                    0,
                    0,
                    item.goodwill());
        }

        /// Returns the units that were paid for.
        public int bought() {
            return kept + refunded;
        }

        public long couponShareOf(int units) {
            return units == 0 ? 0 : Math.ceilDiv(Math.multiplyExact(couponShare, units), ordered);
        }

        private int countIn(List<OrderLine> units) {
            return units.stream()
                    .filter(it -> it.productId().equals(productId))
                    .mapToInt(OrderLine::quantity)
                    .sum();
        }

        private Line without(int units, int byCustomer, boolean isPaid) {
            return new Line(
                    productId,
                    ordered,
                    couponShare,
                    kept - units,
                    removedByShop + units - byCustomer,
                    refunded + (isPaid ? units : 0),
                    refundedOnRequest + (isPaid ? byCustomer : 0),
                    goodwill);
        }

        private Line plusGoodwill(long amount) {
            return new Line(
                    productId,
                    ordered,
                    couponShare,
                    kept,
                    removedByShop,
                    refunded,
                    refundedOnRequest,
                    goodwill + amount);
        }
    }
}

package com.winemall.order.orders.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Titled;
import com.winemall.contracts.order.Parcel;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.billing.LineItem;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.offlinepayments.MoneyEntry;
import com.winemall.order.orders.core.placement.Conditions;
import com.winemall.starter.web.Caller;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order in answers. Amounts are in minor units.
///
/// @param bought all that was paid for; present once some of it was cancelled or refunded
/// @param keptForBox what a cancelled order pays for the delivery of the rest of its box
/// @param minimumBottles that must remain if the customer cancels lines; absent if there is none
/// @param confirmedAge the age that the customer has confirmed to have reached
/// @param termsVersion of the merchant's terms that the customer was shown, or else that were in
///   force
/// @param conditions under which it was placed; may be absent in the answer that accepts it
/// @param placedBy the member of staff who placed it at the customer's request
/// @param pickupCode for the customer of an order that is READY or is paid at the counter. Staff
///   ask the customer for it.
/// @param hold why it is not sent or handed over
/// @param addressChangedAt when address or note were last changed after the payment
/// @param packedAt when the order was packed; the address cannot change after that
/// @param boxId the order with which its box began, if orders travel together
/// @param contentsChangedAt when bottles were taken out of the paid order; it does not leave the
///   shop until staff have packed it again
/// @param couponLapsed true if the order has become too small for its coupon; else absent
/// @param replaces the order whose bottles this one replaces at no charge
/// @param refunded true if it was refunded in full after it had left the shop; else absent
/// @param cancellationMessage what staff wrote for the customer when they cancelled it
/// @param cancellationNote what staff wrote for their colleagues; in answers to staff only
/// @param customerId in answers to staff only
public record OrderView(
        OrderId id,
        OrderStatus status,
        @Nullable CancelReason reason,
        List<LineView> lines,
        @Nullable List<BoughtLine> bought,
        @Nullable CouponCode couponCode,
        long subtotal,
        long discount,
        long deliveryCost,
        long total,
        @Nullable Long keptForBox,
        @Nullable Instant paymentDueAt,
        @Nullable OfflinePaymentView directPayment,
        @Nullable Integer position,
        @Nullable SaleId eventId,
        @Nullable Integer minimumBottles,
        @Nullable ShipmentView shipment,
        @Nullable Fulfilment fulfilment,
        @Nullable PickupView pickup,
        @Nullable String pickupCode,
        @Nullable String termsVersion,
        @Nullable Integer confirmedAge,
        @Nullable AgreedConditions conditions,
        @Nullable String placedBy,
        @Nullable FulfilmentHold hold,
        @Nullable Instant addressChangedAt,
        @Nullable Instant packedAt,
        @Nullable OrderId boxId,
        @Nullable Instant contentsChangedAt,
        @Nullable Boolean couponLapsed,
        @Nullable OrderId replaces,
        @Nullable Boolean refunded,
        @Nullable String cancellationMessage,
        @Nullable String cancellationNote,
        Instant placedAt,
        Instant updatedAt,
        @Nullable CustomerId customerId) {

    public static OrderView of(Order order) {
        return view(order, false, false);
    }

    /// Customers see the pick-up code of their own order; staff see the customer's id instead.
    /// Staff also see the entries of money in their own orders, such as the trial order.
    public static OrderView of(Order order, Caller caller) {
        return order.customerId().equals(caller.id())
                ? view(order, false, caller.isStaff())
                : forStaff(order);
    }

    public static OrderView forStaff(Order order) {
        return view(order, true, true);
    }

    private static OrderView view(Order order, boolean forStaff, boolean showsBooks) {
        var byStaff = order.reason() == CancelReason.OPERATOR ? order.cancellation() : null;
        var placedBy = order.checkout().placedBy();
        return new OrderView(
                order.id(),
                order.status(),
                order.reason(),
                order.linesLeft().stream().map(LineView::of).toList(),
                order.billing().basis().hasRefundedUnits() ? BoughtLine.allOf(order) : null,
                order.checkout().couponCode(),
                order.bill().subtotal(),
                order.bill().discount(),
                order.bill().deliveryCost(),
                order.total(),
                order.billing().keptForBox() == 0 ? null : order.billing().keptForBox(),
                order.paymentDueAt(),
                OfflinePaymentView.of(order, showsBooks),
                order.position(),
                order.saleId(),
                order.billing().bottlesToKeep() == 0 ? null : order.billing().bottlesToKeep(),
                ShipmentView.of(order.handover().shipment()),
                order.fulfilment(),
                PickupView.of(order.handover().pickup()),
                forStaff ? null : order.handover().code(),
                order.checkout().termsVersion(),
                order.checkout().confirmedAge(),
                order.isPlaced() ? AgreedConditions.of(order.conditions()) : null,
                placedBy == null ? null : placedBy.name(),
                order.hold(),
                order.handover().addressChangedAt(),
                order.handover().packedAt(),
                order.handover().boxId(),
                order.status().isInShop() ? order.handover().contentsChangedAt() : null,
                order.billing().basis().couponLapsed() ? true : null,
                order.replaces(),
                order.isRefunded() ? true : null,
                byStaff == null ? null : byStaff.message(),
                byStaff == null || !forStaff ? null : byStaff.note(),
                order.placedAt(),
                order.updatedAt(),
                forStaff ? order.customerId() : null);
    }

    /// @param received what staff have recorded, less the surplus that they have given back
    /// @param missing what the customer still has to pay
    /// @param surplus what staff have to give back
    /// @param entries in answers to staff only
    /// @param inDoubt true in answers to staff while the audit names the order, even an ended one
    /// @param reinstates the lapsed order whose late money this one got
    /// @param reinstatedAs the order to which the money of this lapsed one has moved
    @Schema(name = "DirectPayment")
    public record OfflinePaymentView(
            PaymentMethod way,
            long received,
            long missing,
            long surplus,
            @Nullable List<MoneyEntry> entries,
            @Nullable Boolean inDoubt,
            @Nullable OrderId reinstates,
            @Nullable OrderId reinstatedAs) {

        static @Nullable OfflinePaymentView of(Order order, boolean showsBooks) {
            var offline = order.offlinePayment();
            return offline == null
                    ? null
                    : new OfflinePaymentView(
                            offline.method(),
                            offline.received(),
                            order.offline().moneyMissing(),
                            order.offline().surplus(),
                            showsBooks ? offline.entries() : null,
                            (showsBooks && order.isInDoubt()) ? true : null,
                            order.offline().reinstates(),
                            order.offline().reinstatedAs());
        }
    }

    /// @param trackingNumber of the first parcel
    @Schema(name = "Shipment")
    public record ShipmentView(String carrier, String trackingNumber, List<Parcel> parcels) {

        static @Nullable ShipmentView of(@Nullable Shipment shipment) {
            return shipment == null
                    ? null
                    : new ShipmentView(
                            shipment.carrier(), shipment.trackingNumber(), shipment.parcels());
        }
    }

    /// @param handedOverBy the member of staff who checked the customer's identity document
    public record PickupView(
            StoreId storeId,
            Instant collectBy,
            @Nullable Instant collectedAt,
            @Nullable String handedOverBy) {

        static @Nullable PickupView of(@Nullable Pickup pickup) {
            if (pickup == null) {
                return null;
            }
            var collection = pickup.collection();
            return new PickupView(
                    pickup.storeId(),
                    pickup.collectBy(),
                    collection == null ? null : collection.at(),
                    collection == null ? null : collection.staffName());
        }
    }

    /// @param title the wine's title when its stock was reserved
    /// @param discount the line's share of the order's discount
    /// @param shownPrice the price of one unit that the customer was shown; present only if it was
    ///   lower than the unit price
    /// @param packSize the bottles in one unit; absent for single bottles
    public record LineView(
            ProductId productId,
            @JsonIgnore @Nullable LocalizedText title,
            long unitPrice,
            int quantity,
            long amount,
            long discount,
            @Nullable Long shownPrice,
            @Nullable Integer packSize)
            implements Titled {

        static LineView of(LineItem line) {
            return new LineView(
                    line.productId(),
                    line.title(),
                    line.unitPrice(),
                    line.quantity(),
                    line.amount(),
                    line.discount(),
                    line.hasRisen() ? line.shownPrice() : null,
                    line.packSize());
        }
    }

    /// @param deliveryCost of one bottle in the order's zone, in minor units
    /// @param vatPercent of the place that the order goes to
    /// @param export true if the order is free of VAT because it is exported; else absent
    @Schema(name = "Conditions")
    public record AgreedConditions(
            long deliveryCost,
            @Nullable Long deliveryFreeFrom,
            @Nullable BigDecimal vatPercent,
            @Nullable Boolean export,
            int withdrawalDays) {

        static AgreedConditions of(Conditions agreed) {
            return new AgreedConditions(
                    agreed.delivery().lowestPrice(),
                    agreed.delivery().freeFrom(),
                    agreed.vatPercent(),
                    agreed.vat().isExport() ? true : null,
                    agreed.withdrawalDays());
        }
    }

    /// @param quantity the units that were paid for
    /// @param refunded those of them that were cancelled or refunded since
    /// @param packSize the bottles in one unit; absent for single bottles
    public record BoughtLine(
            ProductId productId,
            @JsonIgnore @Nullable LocalizedText title,
            long unitPrice,
            int quantity,
            int refunded,
            @Nullable Integer packSize)
            implements Titled {

        static List<BoughtLine> allOf(Order order) {
            return order.billing().linesBought().stream()
                    .map(it ->
                            new BoughtLine(
                                    it.productId(),
                                    it.title(),
                                    it.unitPrice(),
                                    it.quantity(),
                                    order.billing().basis().lineOf(it.productId()).refunded(),
                                    it.packSize()))
                    .toList();
        }
    }
}

package com.winemall.notification.content;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.WithdrawalReason;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Emails to a customer about the delivery, the pick-up or the return of a paid order.
public sealed interface FulfilmentEmail extends EmailContent.AboutOrder {

    /// @param corrected whether an earlier email had the wrong carrier or number
    record OrderShipped(
            OrderId orderId,
            String carrier,
            boolean corrected,
            List<Parcel> parcels,
            List<Line> lines)
            implements FulfilmentEmail {

        /// @return null for one parcel
        public @Nullable Integer severalParcels() {
            return parcels.size() > 1 ? parcels.size() : null;
        }
    }

    /// @param byStaff true if staff changed the address, false if the customer did
    /// @param deliveryAddress the new address, or null if the email must not show it
    /// @param storeName the pick-up store, or null for a delivery
    record AddressChanged(
            OrderId orderId,
            boolean byStaff,
            @Personal @Nullable String deliveryAddress,
            @Nullable LocalizedText storeName,
            @Nullable LocalizedText storeAddress)
            implements FulfilmentEmail {}

    record ShipmentUndone(OrderId orderId) implements FulfilmentEmail {}

    /// @param code the pick-up code
    /// @param reminder whether this is the second email about it
    /// @param extended whether an earlier email had an earlier deadline
    record OrderReady(
            OrderId orderId,
            String code,
            LocalizedText storeName,
            LocalizedText storeAddress,
            LocalizedText storeHours,
            Instant collectBy,
            boolean reminder,
            boolean extended)
            implements FulfilmentEmail {

        @Override
        public EmailKind kind() {
            return reminder ? EmailKind.PICKUP_REMINDER : EmailKind.ORDER_READY;
        }
    }

    record PickupStoreRelocated(
            OrderId orderId,
            LocalizedText storeName,
            LocalizedText storeAddress,
            LocalizedText storeHours)
            implements FulfilmentEmail {}

    record ReadinessUndone(OrderId orderId) implements FulfilmentEmail {}

    record OrderCollected(OrderId orderId, Instant collectedAt) implements FulfilmentEmail {}

    /// Confirms the receipt of a withdrawal with its content, date and time. Article 11a of
    /// Directive 2011/83/EU demands this of a shop that takes withdrawals on its pages.
    ///
    /// @param defect the reported defect, or null for a change of mind
    /// @param refund the refund to expect; absent if the return is already settled
    /// @param moreLines the other wines of the same request
    /// @param inShop true if the order has not left the shop
    record WithdrawalConfirmed(
            OrderId orderId,
            Line line,
            Instant requestedAt,
            @Nullable WithdrawalReason defect,
            @Nullable Amount refund,
            @Nullable RepricingReasons repricing,
            @Nullable List<Line> moreLines,
            @Nullable Boolean inShop)
            implements FulfilmentEmail {

        /// Whether the remaining items lose as much as the returned ones cost.
        public boolean refundsNothing() {
            return refund != null && refund.units() == 0 && repricing != null;
        }
    }

    /// @param rejected true if staff have ended it, and false if the customer keeps the wine
    /// @param message the reason that staff wrote for the customer
    /// @param received true if staff have taken the wine back, and no refund is due
    /// @param deduction the amount that staff withheld
    /// @param moreLines the other items that have ended with it
    record WithdrawalEnded(
            OrderId orderId,
            Line line,
            boolean rejected,
            @Personal @Nullable String message,
            @Nullable Boolean received,
            @Nullable RepricingReasons repricing,
            @Nullable Amount deduction,
            @Nullable List<Line> moreLines)
            implements FulfilmentEmail {}
}

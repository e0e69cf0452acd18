package com.winemall.notification.mail;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CouponProblem;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.QuietHours;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.Parcel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The variables of a mail's templates, by name. They are stored as JSON until the mail is sent, so
/// rows of the previous version must stay readable when a component is renamed or added. Names of
/// people are not part of the content. `MailRetention` deletes a `deliveryAddress` when its
/// customer leaves.
public sealed interface MailContent {

    default MailKind kind() {
        return MailKind.of(this);
    }

    /// Caused by an order, or by what happened to one.
    sealed interface AboutOrder extends MailContent {}

    /// Returns the delivery cost, which is the part of the total that is not for the wines.
    ///
    /// @return null if there is no delivery cost
    private static @Nullable Amount delivery(Amount total, Amount subtotal, Amount discount) {
        long cost = total.units() - subtotal.units() + discount.units();
        return cost > 0 ? new Amount(cost) : null;
    }

    /// @param paymentDueAt the last moment to pay
    /// @param queued true if the order had to wait for stock; else absent
    /// @param timeToPay the time that was left when the mail was written; absent if the customer
    ///   has just ordered
    record OrderAccepted(
            OrderId orderId,
            List<Line> lines,
            @Nullable CouponCode couponCode,
            Amount subtotal,
            Amount discount,
            Amount total,
            Instant paymentDueAt,
            @Nullable Boolean queued,
            @Nullable Duration timeToPay)
            implements AboutOrder {

        public OrderAccepted {
            lines = List.copyOf(lines);
        }

        @Override
        public MailKind kind() {
            return queued == null ? MailKind.ORDER_ACCEPTED : MailKind.RESERVATION_SERVED;
        }

        /// Adds the time that is left to pay if the customer may be away, because the order was
        /// queued or the payment window is long.
        public OrderAccepted writtenAt(Instant now) {
            var left = Duration.between(now, paymentDueAt);
            return left.isPositive() && (queued != null || QuietHours.isLong(left))
                    ? new OrderAccepted(
                            orderId,
                            lines,
                            couponCode,
                            subtotal,
                            discount,
                            total,
                            paymentDueAt,
                            queued,
                            left)
                    : this;
        }

        /// Whether the coupon could no longer be used when it was the order's turn, so that the
        /// price is higher than expected.
        public boolean isCouponLost() {
            return couponCode != null && !isDiscounted();
        }

        public boolean isDiscounted() {
            return discount.units() > 0;
        }

        public @Nullable Amount deliveryCost() {
            return delivery(total, subtotal, discount);
        }

        public record Line(String name, Amount unitPrice, int quantity) {

            public Amount amount() {
                return unitPrice.times(quantity);
            }
        }
    }

    /// In mails of the version before, shortages have no product id.
    record OutOfStock(OrderId orderId, List<Shortage> shortages) implements AboutOrder {

        public OutOfStock {
            shortages = List.copyOf(shortages);
        }
    }

    /// The mail for every reason except missing stock and a missed payment deadline. It does not
    /// quote the customer's own note, because the address may be another person's and the note
    /// could contain a link.
    ///
    /// @param notCollectedBy the pick-up deadline, if the customer missed it
    /// @param message what staff wrote for the customer
    record OrderCanceled(
            OrderId orderId,
            CancelReason reason,
            @Nullable CouponProblem couponProblem,
            @Nullable Instant notCollectedBy,
            @Nullable String message)
            implements AboutOrder {}

    /// @param paymentDueAt absent if the customer had not been told it
    record OrderTimedOut(OrderId orderId, @Nullable Instant paymentDueAt) implements AboutOrder {}

    /// @param message the merchant's words
    record EventCalledOff(String name, String message) implements MailContent {}

    /// @param path of the page that shows the place
    /// @param forCoupon true if the queue is for a coupon, false if it is for wine
    record QueueJoined(String name, long position, String path, boolean forCoupon)
            implements MailContent {}

    /// The queue has ended without wine or a coupon for the customer.
    ///
    /// @param forCoupon true if the queue was for a coupon, false if it was for wine
    record QueueClosed(String name, boolean forCoupon) implements MailContent {}

    /// @param quantity 0 if the customer can only wish for bottles
    record AllocationOffered(String name, int quantity, Amount price, Instant until)
            implements MailContent {

        public boolean hasShare() {
            return quantity > 0;
        }

        public boolean isOne() {
            return quantity == 1;
        }
    }

    record AllocationReminder(String name, int quantity, Amount price, Instant until)
            implements MailContent {

        public boolean isOne() {
            return quantity == 1;
        }
    }

    record AllocationWithdrawn(String name) implements MailContent {}

    record WishNotGranted(String name) implements MailContent {}

    record PaymentReminder(OrderId orderId, Amount total, Instant paymentDueAt)
            implements AboutOrder {

        public TimeOfDay dueTime() {
            return new TimeOfDay(paymentDueAt);
        }
    }

    /// The contract in writing, which the law demands by the time the customer has the wine.
    ///
    /// @param contract absent in mails of the version before
    record OrderPaid(
            OrderId orderId, int units, Amount total, Instant paidAt, @Nullable Contract contract)
            implements AboutOrder {

        public @Nullable Amount deliveryCost() {
            return contract == null
                    ? null
                    : delivery(total, contract.subtotal(), contract.discount());
        }

        /// @param storeName where the order is collected; absent if it is sent, or staff decide
        /// @param toAddress whether it is sent to the address in the order
        /// @param deliveryAddress absent in mails of the version before
        /// @param termsVersion that the customer was shown
        public record Contract(
                List<OrderAccepted.Line> lines,
                Amount discount,
                @Nullable LocalizedText storeName,
                @Nullable LocalizedText storeAddress,
                boolean toAddress,
                @Nullable String termsVersion,
                @Nullable String deliveryAddress) {

            public Contract {
                lines = List.copyOf(lines);
            }

            public boolean isDiscounted() {
                return discount.units() > 0;
            }

            Amount subtotal() {
                return new Amount(lines.stream().mapToLong(line -> line.amount().units()).sum());
            }
        }
    }

    /// @param settlement how staff paid it; absent if the payment provider did
    /// @param message what staff wrote for the customer
    record OrderRefunded(
            OrderId orderId, Amount amount, @Nullable String settlement, @Nullable String message)
            implements AboutOrder {}

    /// Tells staff who have asked for it about a paid order. It contains no data about the
    /// customer.
    ///
    /// @param storeName where it is collected; absent if it is sent, or staff decide
    record NewOrder(
            OrderId orderId,
            Amount total,
            List<OrderAccepted.Line> lines,
            @Nullable LocalizedText storeName,
            boolean toAddress)
            implements MailContent {

        public NewOrder {
            lines = List.copyOf(lines);
        }
    }

    /// For the merchant.
    record RefundFailed(OrderId orderId, Amount amount, String reason) implements MailContent {}

    /// For the merchant.
    ///
    /// @param respondBy the deadline for evidence; absent if the provider names none
    record PaymentDisputed(
            OrderId orderId, Amount amount, String reason, @Nullable Instant respondBy)
            implements MailContent {}

    /// @param corrected true if an earlier mail had the wrong carrier or number; else absent
    /// @param parcels absent in mails of the version before
    record OrderShipped(
            OrderId orderId,
            String carrier,
            String trackingNumber,
            @Nullable Boolean corrected,
            @Nullable List<Parcel> parcels)
            implements AboutOrder {

        public List<Parcel> allParcels() {
            return parcels == null ? List.of(new Parcel(trackingNumber, null)) : parcels;
        }

        /// @return null for one parcel
        public @Nullable Integer severalParcels() {
            return allParcels().size() > 1 ? allParcels().size() : null;
        }
    }

    /// @param byStaff true if staff changed the address, false if the customer did
    /// @param deliveryAddress absent if it is unknown or could be shown as a link
    record AddressChanged(OrderId orderId, boolean byStaff, @Nullable String deliveryAddress)
            implements AboutOrder {}

    record ShipmentWithdrawn(OrderId orderId) implements AboutOrder {}

    /// @param code shown by the customer to collect the order
    /// @param reminder true in the second mail about it; else absent
    record OrderReady(
            OrderId orderId,
            String code,
            LocalizedText storeName,
            LocalizedText storeAddress,
            LocalizedText storeHours,
            Instant collectBy,
            @Nullable Boolean reminder)
            implements AboutOrder {

        @Override
        public MailKind kind() {
            return reminder == null ? MailKind.ORDER_READY : MailKind.PICKUP_REMINDER;
        }
    }

    record OrderCollected(OrderId orderId, Instant collectedAt) implements AboutOrder {}

    /// @param orderId the order that was large enough
    record BecameVip(OrderId orderId) implements MailContent {}

    /// @param token of the link that confirms the address
    record EmailConfirmation(String token) implements MailContent {}

    /// Goes to the old address when a member asks to change it.
    ///
    /// @param hint of the new address; absent in mails of the version before
    record EmailChange(@Nullable String hint) implements MailContent {

        /// Shortens the new address to a hint. The hint is enough to recognise the address, but too
        /// short to smuggle a link into a mail to a stranger.
        public static EmailChange to(String email) {
            return new EmailChange(email.replaceFirst("(\\w{0,3}).*@(\\w{0,5}).*", "$1…@$2…"));
        }
    }

    /// @param token of the link that sets a new password
    record PasswordReset(String token) implements MailContent {}

    /// @param token of the link that accepts it
    record StaffInvitation(String token) implements MailContent {}

    /// @param unasked services that did not answer
    record DeadLetters(int total, List<Waiting> waiting, List<String> unasked)
            implements MailContent {

        public DeadLetters {
            waiting = List.copyOf(waiting);
            unasked = List.copyOf(unasked);
        }

        /// The dead letters of one consumer.
        public record Waiting(
                String service, String topic, String consumer, int letters, Instant oldestAt) {}
    }

    /// @param available units for sale when the product came back into stock
    record Restock(ProductId productId, String name, int available) implements MailContent {}

    /// A customer in a campaign's queue got a coupon.
    ///
    /// @param validUntil exclusive
    record CouponArrived(String campaignName, CouponCode couponCode, Instant validUntil)
            implements MailContent {}

    /// For the stock manager: no further request is made to the factory.
    ///
    /// @param attempts calls to the factory
    record ReplenishmentFailed(
            ProductId productId,
            ReplenishmentId replenishmentId,
            String name,
            int quantity,
            int attempts,
            String lastError,
            Instant failedAt)
            implements MailContent {}

    /// For the ad manager.
    record AdSuspension(ProductId productId, String name, Instant depletedAt)
            implements MailContent {}

    /// For the ad manager.
    record AdResumption(ProductId productId, String name, Instant backAt) implements MailContent {}
}

package com.winemall.notification.mail;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CouponProblem;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.QuietHours;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.Titled;
import com.winemall.contracts.Units;
import com.winemall.contracts.order.Parcel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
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

    /// Sent only to a customer who consents to advertising at that moment, and otherwise withdrawn.
    /// Its templates and headers get the customer's link to unsubscribe.
    sealed interface NeedsConsent extends MailContent {}

    /// Has a link that opens an account. Its token is encrypted until the mail is rendered.
    sealed interface WithLink extends MailContent {

        String token();
    }

    /// About a sale or a queue. Its mail names the wine, if there is one and its title is known.
    sealed interface AboutOffer extends MailContent {

        /// The name of the sale, of the coupon campaign, or of the wine.
        String name();

        @Nullable LocalizedText wine();

        default LocalizedText title() {
            return Objects.requireNonNullElse(wine(), LocalizedText.of(name(), null));
        }

        /// Returns the merchant's name for the sale, or null if the title says the same.
        default @Nullable String saleName() {
            return name().equals(title().en()) || name().equals(title().ko()) ? null : name();
        }
    }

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

        public record Line(
                String name,
                Amount unitPrice,
                int quantity,
                @Nullable String nameKo,
                @Nullable Integer packSize)
                implements Titled {

            public Quantity units() {
                return new Quantity(new Units(quantity), packSize);
            }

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

    /// @param message the merchant's words; absent if a release was closed or deleted before it
    ///   opened
    record EventCalledOff(String name, @Nullable String message, @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// @param path of the page that shows the place
    /// @param forCoupon true if the queue is for a coupon, false if it is for wine
    record QueueJoined(
            String name,
            long position,
            String path,
            boolean forCoupon,
            @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// The queue has ended without wine or a coupon for the customer.
    ///
    /// @param forCoupon true if the queue was for a coupon, false if it was for wine
    record QueueClosed(String name, boolean forCoupon, @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// @param quantity 0 if the customer can only wish for bottles
    /// @param productId absent in mails of the version before
    /// @param message the merchant's words
    record AllocationOffered(
            String name,
            int quantity,
            Amount price,
            Instant until,
            @Nullable LocalizedText wine,
            @Nullable Integer packSize,
            @Nullable ProductId productId,
            @Nullable String message)
            implements AboutOffer {

        public Quantity units() {
            return new Quantity(new Units(quantity), packSize);
        }

        public boolean hasShare() {
            return quantity > 0;
        }

        public boolean isOne() {
            return quantity == 1;
        }
    }

    record AllocationReminder(
            String name,
            int quantity,
            Amount price,
            Instant until,
            @Nullable LocalizedText wine,
            @Nullable Integer packSize)
            implements AboutOffer {

        public Quantity units() {
            return new Quantity(new Units(quantity), packSize);
        }

        public boolean isOne() {
            return quantity == 1;
        }
    }

    record AllocationWithdrawn(String name, @Nullable LocalizedText wine) implements AboutOffer {}

    record WishNotGranted(String name, @Nullable LocalizedText wine) implements AboutOffer {}

    record PaymentReminder(OrderId orderId, Amount total, Instant paymentDueAt)
            implements AboutOrder {

        public TimeOfDay dueTime() {
            return new TimeOfDay(paymentDueAt);
        }
    }

    /// The contract in writing, which the law demands by the time the customer has the wine.
    ///
    /// @param units the bottles of all lines
    /// @param contract absent in mails of the version before
    record OrderPaid(
            OrderId orderId, int units, Amount total, Instant paidAt, @Nullable Contract contract)
            implements AboutOrder {

        public @Nullable Amount deliveryCost() {
            return contract == null
                    ? null
                    : delivery(total, contract.subtotal(), contract.discount());
        }

        public @Nullable OrderId replacedOrder() {
            return contract == null ? null : contract.replaces();
        }

        /// @param storeName where the order is collected; absent if it is sent, or staff decide
        /// @param toAddress whether it is sent to the address in the order
        /// @param deliveryAddress absent in mails of the version before
        /// @param termsVersion that the customer was shown
        /// @param replaces the order whose bottles this one replaces at no charge
        public record Contract(
                List<OrderAccepted.Line> lines,
                Amount discount,
                @Nullable LocalizedText storeName,
                @Nullable LocalizedText storeAddress,
                boolean toAddress,
                @Nullable String termsVersion,
                @Nullable String deliveryAddress,
                @Nullable OrderId replaces) {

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
    /// @param removed the wines that are refunded; absent in mails of the version before
    /// @param kept the wines that the order still has; absent in mails of the version before
    /// @param repriced what is not refunded because the rest has lost its coupon or free delivery
    /// @param deduction what staff have chosen not to refund
    record OrderRefunded(
            OrderId orderId,
            Amount amount,
            @Nullable String settlement,
            @Nullable String message,
            @Nullable List<OrderAccepted.Line> removed,
            @Nullable List<OrderAccepted.Line> kept,
            @Nullable Amount repriced,
            @Nullable Amount deduction)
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
    /// @param lines absent in mails of the version before
    record OrderShipped(
            OrderId orderId,
            String carrier,
            String trackingNumber,
            @Nullable Boolean corrected,
            @Nullable List<Parcel> parcels,
            @Nullable List<OrderAccepted.Line> lines)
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

    record ReadinessWithdrawn(OrderId orderId) implements AboutOrder {}

    /// Confirms the receipt of a withdrawal with its content, date and time. Article 11a of
    /// Directive 2011/83/EU demands this of a shop that takes withdrawals on its pages.
    record WithdrawalConfirmed(OrderId orderId, OrderAccepted.Line line, Instant requestedAt)
            implements AboutOrder {}

    /// @param refused true if staff have refused it, and false if the customer keeps the wine
    /// @param message the reason that staff wrote for the customer
    record WithdrawalEnded(
            OrderId orderId, OrderAccepted.Line line, boolean refused, @Nullable String message)
            implements AboutOrder {}

    /// @param code shown by the customer to collect the order
    /// @param reminder true in the second mail about it; else absent
    /// @param extended true if an earlier mail had an earlier deadline; else absent
    record OrderReady(
            OrderId orderId,
            String code,
            LocalizedText storeName,
            LocalizedText storeAddress,
            LocalizedText storeHours,
            Instant collectBy,
            @Nullable Boolean reminder,
            @Nullable Boolean extended)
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
    record EmailConfirmation(String token) implements WithLink {}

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
    record PasswordReset(String token) implements WithLink {}

    /// @param token of the link that accepts it
    record StaffInvitation(String token) implements WithLink {}

    /// @param token of the link that claims an imported account
    record AccountClaim(String token) implements WithLink {}

    /// Confirms that the customer has agreed to advertising.
    record ConsentGiven(Instant decidedAt) implements NeedsConsent {}

    /// Confirms that the customer gets no more advertising.
    record ConsentWithdrawn(Instant decidedAt) implements MailContent {}

    /// Reminds the customer of a consent that they gave two years ago or earlier.
    record ConsentRenewal(Instant decidedAt) implements NeedsConsent {}

    /// Shows an administrator that mails arrive, and how they look.
    record TestMail() implements MailContent {}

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
    record Restock(ProductId productId, String name, int available, @Nullable String nameKo)
            implements MailContent, Titled {}

    /// A wine with its picture and its price.
    ///
    /// @param packSize the bottles in one unit; absent for single bottles
    record ShownWine(
            ProductId productId, LocalizedText title, Amount price, @Nullable Integer packSize) {}

    /// The accounts that a release admits. An account needs to meet only one of the conditions.
    record AccountLimits(@Nullable Instant confirmedBefore, boolean boughtBefore) {}

    /// A release is about to open to the customer.
    ///
    /// @param lotteryFrom when the lottery begins to take entries; absent if that is only a moment
    ///   before the opening
    /// @param open true if the release had already opened when the mail was written
    /// @param moved true if the customer was told another time before
    /// @param requested true if the customer asked for this reminder, and false if the customer has
    ///   a restock notice for the wine
    record ReleaseReminder(
            SaleId releaseId,
            ShownWine wine,
            Instant opensAt,
            @Nullable Instant lotteryFrom,
            @Nullable AccountLimits limits,
            boolean open,
            boolean moved,
            boolean requested)
            implements MailContent {

        public TimeOfDay openingTime() {
            return new TimeOfDay(opensAt);
        }
    }

    /// The merchant's advertising. It goes only to customers who have agreed to it.
    ///
    /// @param sale absent if the announcement is about wines on the shelf
    /// @param test true if it goes to an address that staff have named
    record Announcement(
            LocalizedText subject,
            LocalizedText message,
            List<ShownWine> wines,
            @Nullable AnnouncedSale sale,
            boolean test)
            implements NeedsConsent {

        public Announcement {
            wines = List.copyOf(wines);
        }

        @Override
        public MailKind kind() {
            return test ? MailKind.ANNOUNCEMENT_TEST : MailKind.ANNOUNCEMENT;
        }

        public Announcement asTest() {
            return new Announcement(subject, message, wines, sale, true);
        }

        /// @param release true for a release, false for an allocation
        /// @param opensToAllAt absent unless some customers can enter earlier, at `opensAt`
        /// @param lotteryFrom when the first lottery begins to take entries; absent if that is only
        ///   a moment before the opening
        public record AnnouncedSale(
                SaleId id,
                boolean release,
                Instant opensAt,
                @Nullable Instant opensToAllAt,
                Instant endsAt,
                @Nullable AccountLimits limits,
                @Nullable Instant lotteryFrom) {

            /// Compares the times that a mail names. It does not name the end of a release.
            public boolean hasTimesOf(AnnouncedSale other) {
                return opensAt.equals(other.opensAt)
                        && Objects.equals(opensToAllAt, other.opensToAllAt)
                        && Objects.equals(lotteryFrom, other.lotteryFrom)
                        && (release || endsAt.equals(other.endsAt));
            }
        }
    }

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
            Instant failedAt,
            @Nullable String nameKo)
            implements MailContent, Titled {}

    /// For the ad manager.
    record AdSuspension(
            ProductId productId, String name, Instant depletedAt, @Nullable String nameKo)
            implements MailContent, Titled {}

    /// For the ad manager.
    record AdResumption(ProductId productId, String name, Instant backAt, @Nullable String nameKo)
            implements MailContent, Titled {}
}

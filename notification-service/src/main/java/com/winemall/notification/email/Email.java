package com.winemall.notification.email;

import com.winemall.contracts.order.QuietHours;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An email to be sent. There is at most one of each kind for the same cause and addressee.
///
/// @param cause the deduplication key, such as the order ID
/// @param source the versioned source; absent if the cause has no versions
/// @param schedule the send window; null if the email is due immediately and never expires
public record Email(
        EmailId id,
        String cause,
        @Nullable Source source,
        Addressee to,
        EmailContent content,
        @Nullable Schedule schedule) {

    public Email(
            EmailId id, String cause, @Nullable Source source, Addressee to, EmailContent content) {
        this(id, cause, source, to, content, null);
    }

    public EmailKind kind() {
        return content.kind();
    }

    /// An email is sent from `dueAt` until `expiresAt`, unless its cause is
    /// [settled][OrderReminderRepository#cancelReminders] before.
    ///
    /// @param expiresAt the expiry time, or null for none
    public record Schedule(Instant dueAt, @Nullable Instant expiresAt) {

        private static final Duration LONG_LEAD = Duration.ofHours(3);

        /// How long before the deadline a customer who has little time to pay is reminded.
        private static final Duration SHORT_LEAD = Duration.ofMinutes(1);

        /// Most customers finish a checkout, or the provider's page, within this time.
        private static final Duration CHECKOUT = Duration.ofMinutes(2);

        /// Unless the shop is busy, an invoice is issued within this time of the payment.
        private static final Duration INVOICING = Duration.ofSeconds(20);

        /// Five emails per second leave most of a typical SES account's rate of 14 to other emails.
        private static final Duration PER_WAITLIST_POSITION = Duration.ofMillis(200);

        private static final int WAITLIST_POSITIONS_AT_ONCE = 50;

        /// Throttles the confirmations of a long waitlist by position. Sent at once, thousands of
        /// them would delay the winners' checkouts and payment requests.
        ///
        /// @param position the waitlist position, starting at 1
        /// @return null if the confirmation is due at once
        public static @Nullable Schedule ofWaitlistPosition(Instant joinedAt, long position) {
            return position <= WAITLIST_POSITIONS_AT_ONCE
                    ? null
                    : new Schedule(
                            joinedAt.plus(PER_WAITLIST_POSITION.multipliedBy(position)), null);
        }

        /// Schedules a payment request for when a checkout counts as abandoned. The customer keeps
        /// at least half of the time that was left.
        public static Schedule afterCheckout(Instant start, Instant deadline) {
            var half = Duration.between(start, deadline).dividedBy(2);
            return new Schedule(start.plus(CHECKOUT.compareTo(half) < 0 ? CHECKOUT : half), null);
        }

        /// Schedules an email that waits for its invoice or credit note, whose arrival makes it
        /// due.
        public static Schedule afterInvoicing(Instant now) {
            return new Schedule(now.plus(INVOICING), null);
        }

        /// Schedules the email of an enclosed document. The sender cancels it once the confirmation
        /// of the order or the refund has delivered the document (ADR 11).
        public static Schedule asFallback(Instant now) {
            return new Schedule(now.plus(Duration.ofMinutes(5)), null);
        }

        /// Schedules the email of a document that corrects an invoice. It may have overtaken the
        /// event of its refund, which has another consumer.
        public static Schedule afterRefundEvent(Instant now) {
            return new Schedule(now.plusSeconds(3), null);
        }

        /// Schedules an email for when an order that was paid in the store would have been handed
        /// over.
        public static Schedule afterPickupPayment(Instant paidAt) {
            return new Schedule(paidAt.plusSeconds(30), paidAt.plus(Duration.ofDays(30)));
        }

        /// Schedules a payment reminder. A customer who has many hours to pay is reminded hours
        /// before the deadline, and in the daytime.
        public static Optional<Schedule> ofPaymentReminder(
                Instant deadline, ZoneId zone, Instant now) {
            var early = QuietHours.byDay(deadline.minus(LONG_LEAD), zone);
            return early.isAfter(now.plus(LONG_LEAD))
                    ? Optional.of(new Schedule(early, deadline))
                    : ofReminder(deadline, SHORT_LEAD, now);
        }

        /// Schedules the reminder to come to the store or to make a transfer. Both take time, so it
        /// is sent a day before the deadline, or after half of a shorter time, and in the daytime.
        public static Optional<Schedule> ofOfflinePaymentReminder(
                Instant deadline, ZoneId zone, Instant now) {
            var half = Duration.between(now, deadline).dividedBy(2);
            var lead = half.toDays() > 0 ? Duration.ofDays(1) : half;
            var dueAt = QuietHours.byDay(deadline.minus(lead), zone);
            return dueAt.isAfter(now.plus(LONG_LEAD))
                    ? Optional.of(new Schedule(dueAt, deadline))
                    : Optional.empty();
        }

        /// Schedules a reminder `lead` before the deadline. Returns empty if less than twice that
        /// time is left, because the customer would only just have read the first email.
        public static Optional<Schedule> ofReminder(Instant deadline, Duration lead, Instant now) {
            return Duration.between(now, deadline).compareTo(lead.multipliedBy(2)) < 0
                    ? Optional.empty()
                    : Optional.of(new Schedule(deadline.minus(lead), deadline));
        }
    }

    /// The version of the cause that a service reported. Messages may arrive out of order: an email
    /// is left out if the same service has reported a newer version already. Versions of two
    /// services are not comparable.
    ///
    /// The kinds in [EmailKind#NEVER_OUTDATED] are never left out.
    public record Source(String service, long version) {}
}

package com.winemall.notification.reminder;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.tokens.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides which reminders of one release are to be written now, and which of the written ones are
/// no longer right. Pure: no clock and no I/O.
///
/// A customer is reminded shortly before the release opens to that customer. A customer who knows a
/// time, from an email or from requesting the reminder, is notified at once when it changes.
///
/// @param timeToSend how long the reminders of all customers take at the shop's rate
record ReminderPlan(SaleLookup release, Duration timeToSend, Instant now) {

    /// How long before the lottery or the opening the last reminder should have been sent.
    static final Duration LEAD = Duration.ofMinutes(15);

    /// How long after the opening a delayed reminder is still worth sending.
    static final Duration GRACE = Duration.ofMinutes(5);

    /// How long before the first reminder the shop should scale out. A new node takes minutes.
    private static final Duration SCALE_OUT_TIME = Duration.ofMinutes(15);

    /// With a longer time to pay, the later payments are no longer part of the peak load.
    private static final Duration PAYMENT_WINDOW_MAX = Duration.ofHours(1);

    /// After the time to pay, unpaid orders end and their units go to the waitlist.
    private static final Duration AFTER_PAYMENT_WINDOW = Duration.ofMinutes(10);

    /// Returns the emails that should be waiting now, whether they are written or not.
    ///
    /// @param written the oldest first
    List<PlannedReminder> planned(List<Subscriber> customers, List<StoredReminder> written) {
        Map<CustomerId, StoredReminder> last = new HashMap<>();
        written.stream().filter(it -> !it.waiting()).forEach(it -> last.put(it.customer(), it));
        return customers.stream().flatMap(it -> next(it, last.get(it.id())).stream()).toList();
    }

    /// A cause has the times that its email names. It also has the id of the email before it, so
    /// that a return to an earlier time is announced, too.
    private Optional<PlannedReminder> next(Subscriber customer, @Nullable StoredReminder last) {
        var opening = openingFor(customer);
        var times =
                "%s%s/%s/".formatted(causePrefix(release.id()), opening.at(), release.lottery());
        var reminder = times + "soon/";
        boolean moved =
                (last == null || last.at().isBefore(customer.since()))
                        ? (customer.shownOpening() != null
                                && !customer.shownOpening().equals(opening.at()))
                        : !last.cause().startsWith(times);
        boolean reminds = isDue(opening) && (last == null || !last.cause().startsWith(reminder));
        if (!(moved || reminds) || !now.isBefore(opening.at().plus(GRACE))) {
            return Optional.empty();
        }
        var cause =
                (isDue(opening) ? reminder : times + "moved/")
                        + (last == null ? "first" : last.id());
        return Optional.of(new PlannedReminder(customer, cause, moved));
    }

    /// Returns the wanted emails that are not written yet.
    static List<PlannedReminder> toWrite(
            List<PlannedReminder> planned, List<StoredReminder> written) {
        var storedKeys = written.stream().map(StoredReminder::key).collect(Collectors.toSet());
        return planned.stream().filter(it -> !storedKeys.contains(it.key())).toList();
    }

    /// Returns the waiting emails that name a wrong time, or that are no longer wanted.
    static List<EmailId> toDelete(List<PlannedReminder> planned, List<StoredReminder> written) {
        var plannedKeys = planned.stream().map(PlannedReminder::key).collect(Collectors.toSet());
        return written.stream()
                .filter(it -> it.waiting() && !plannedKeys.contains(it.key()))
                .map(StoredReminder::id)
                .toList();
    }

    /// Returns whether a customer may be notified that the release, which has ended, is cancelled.
    /// That email says that orders are refunded. Closing a release leaves its orders as they are,
    /// so it is not sent to customers who could already enter.
    boolean isCancelledFor(Subscriber customer) {
        var earliest = release.openingFor(customer.grade(), customer.groups(), Instant.MIN);
        return release.cancellationMessage() != null || now.isBefore(earliest.at());
    }

    Email email(EmailId id, PlannedReminder planned, List<NoticeEmail.FeaturedWine> wines) {
        var customer = planned.customer();
        var wine =
                wines.stream()
                        .filter(it -> it.productId().equals(customer.wine()))
                        .findAny()
                        .orElse(wines.getFirst());
        var opensAt = openingFor(customer).at();
        var content =
                new NoticeEmail.ReleaseReminder(
                        release.id(),
                        wine,
                        opensAt,
                        release.lotteryBefore(opensAt),
                        SaleContentFactory.limits(release),
                        !now.isBefore(opensAt),
                        planned.moved(),
                        customer.requested(),
                        wines.stream().filter(it -> !it.equals(wine)).toList(),
                        SaleContentFactory.offerName(release),
                        release.entriesUntil());
        return new Email(
                id,
                planned.cause(),
                null,
                new Addressee.Customer(customer.id()),
                content,
                new Email.Schedule(now, opensAt.plus(GRACE)));
    }

    /// Returns when the peak load of the present opening ends, or empty if no opening is near. A
    /// blocked opening counts, because its units can arrive at the last moment.
    Optional<Instant> peakUntil(Duration paymentWindow) {
        var before = release.lottery().plus(LEAD).plus(timeToSend).plus(SCALE_OUT_TIME);
        var after =
                Collections.min(List.of(paymentWindow, PAYMENT_WINDOW_MAX))
                        .plus(AFTER_PAYMENT_WINDOW);
        return release.openings().stream()
                .filter(opening -> !now.isBefore(opening.at().minus(before)))
                .map(opening -> opening.at().plus(after))
                .filter(now::isBefore)
                .max(Instant::compareTo);
    }

    static String causePrefix(SaleId release) {
        return release + "/reminder/";
    }

    private SaleLookup.Opening openingFor(Subscriber customer) {
        return release.openingFor(customer.grade(), customer.groups(), customer.since());
    }

    private boolean isDue(SaleLookup.Opening opening) {
        var from = opening.at().minus(release.lottery()).minus(LEAD).minus(timeToSend);
        return !opening.blocked() && !now.isBefore(from);
    }

    /// A customer who wants to be notified of the release.
    ///
    /// @param since when the customer subscribed
    /// @param requested true if the customer requested a reminder, and false if the customer has a
    ///   restock notice for the wine
    /// @param shownOpening the opening that the customer saw when subscribing; absent for a restock
    ///   notice
    /// @param wine the product of the back-in-stock subscription
    record Subscriber(
            CustomerId id,
            Instant since,
            Grade grade,
            Set<UUID> groups,
            boolean requested,
            @Nullable Instant shownOpening,
            @Nullable ProductId wine) {}

    /// @param moved whether the customer knows another time
    record PlannedReminder(Subscriber customer, String cause, boolean moved) {

        Map.Entry<CustomerId, String> key() {
            return Map.entry(customer.id(), cause);
        }
    }

    /// A reminder in the table `email`.
    ///
    /// @param waiting true if it has not been claimed for sending
    /// @param sent true if it may have reached the customer
    /// @param at when it was written
    record StoredReminder(
            EmailId id,
            CustomerId customer,
            String cause,
            boolean waiting,
            boolean sent,
            Instant at) {

        Map.Entry<CustomerId, String> key() {
            return Map.entry(customer, cause);
        }
    }
}

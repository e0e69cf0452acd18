package com.winemall.notification.reminder;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.notification.lookup.Sale;
import com.winemall.notification.lookup.Wine;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailContent;
import com.winemall.notification.mail.MailId;
import com.winemall.tokens.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// Decides which reminders of one release are to be written now, and which of the written ones are
/// no longer right. Pure: no clock and no I/O.
///
/// A customer gets one reminder for each time at which the release is to open to that customer. So
/// there is a second one only if the release is moved after the first was sent.
///
/// @param timeToSend how long the reminders of all customers take at the shop's rate
record ReminderPlan(Sale release, Duration timeToSend, Instant now) {

    /// How long before the lottery or the opening the last reminder should have been sent.
    static final Duration LEAD = Duration.ofMinutes(15);

    /// How long after the opening a delayed reminder is still worth sending.
    static final Duration GRACE = Duration.ofMinutes(5);

    /// Returns whether any customer can be due for a reminder.
    boolean isAnyDue() {
        return release.openings().stream().anyMatch(this::isDue);
    }

    /// Returns the customers who are due for a reminder that was not written yet.
    List<Interested> toRemind(List<Interested> customers, List<Written> written) {
        var done =
                written.stream()
                        .map(it -> Map.entry(it.customer(), it.cause()))
                        .collect(Collectors.toSet());
        return customers.stream()
                .filter(it ->
                        isDue(openingFor(it)) && !done.contains(Map.entry(it.id(), causeFor(it))))
                .toList();
    }

    /// Returns the waiting reminders that name a wrong time, or that are no longer wanted.
    List<MailId> toDelete(List<Interested> customers, List<Written> written) {
        var right =
                customers.stream()
                        .filter(it -> !openingFor(it).blocked())
                        .map(it -> Map.entry(it.id(), causeFor(it)))
                        .collect(Collectors.toSet());
        return written.stream()
                .filter(it -> it.waiting() && !right.contains(Map.entry(it.customer(), it.cause())))
                .map(Written::id)
                .toList();
    }

    /// Returns whether a customer may be told that the release, which has ended, is called off.
    /// That mail says that orders are refunded. Closing a release leaves its orders as they are, so
    /// it is not told to customers who could already enter.
    boolean isCalledOffFor(Interested customer) {
        var earliest = release.openingFor(customer.grade(), customer.groups(), Instant.MIN);
        return release.calledOff() != null || now.isBefore(earliest.at());
    }

    /// @param moved whether the customer has already got a reminder that named another time
    Mail mail(MailId id, Interested customer, Wine wine, boolean moved) {
        var opensAt = openingFor(customer).at();
        var hasLottery = release.lottery().compareTo(Duration.ofMinutes(1)) >= 0;
        var content =
                new MailContent.ReleaseReminder(
                        release.id(),
                        release.shown(wine),
                        opensAt,
                        hasLottery ? opensAt.minus(release.lottery()) : null,
                        release.limits(),
                        !now.isBefore(opensAt),
                        moved,
                        customer.requested());
        return new Mail(
                id,
                causeFor(customer),
                null,
                new Addressee.Customer(customer.id()),
                content,
                new Mail.Schedule(now, opensAt.plus(GRACE)));
    }

    static String causePrefix(EventId release) {
        return release + "/reminder/";
    }

    private String causeFor(Interested customer) {
        return causePrefix(release.id()) + openingFor(customer).at().getEpochSecond();
    }

    private Sale.Opening openingFor(Interested customer) {
        return release.openingFor(customer.grade(), customer.groups(), customer.since());
    }

    private boolean isDue(Sale.Opening opening) {
        var from = opening.at().minus(release.lottery()).minus(LEAD).minus(timeToSend);
        return !opening.blocked() && !now.isBefore(from) && now.isBefore(opening.at().plus(GRACE));
    }

    /// A customer who wants to hear of the release.
    ///
    /// @param since when the customer asked
    /// @param requested true if the customer asked for a reminder, and false if the customer has a
    ///   restock notice for the wine
    record Interested(
            CustomerId id, Instant since, Grade grade, Set<UUID> groups, boolean requested) {}

    /// A reminder in the table `mail`.
    ///
    /// @param waiting true if it has not been claimed for sending
    /// @param sent true if it may have reached the customer
    record Written(MailId id, CustomerId customer, String cause, boolean waiting, boolean sent) {}
}

package com.winemall.order.orders.core.order;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.fulfilment.Pickup;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The ledger of an order paid offline, at pick-up or by bank transfer (ADR 87).
///
/// @param choices how many times the customer has chosen a different method or store
/// @param pendingPickup the pick-up that holds the code, until the order is ready or collected
/// @param used how much of the money counts as the order's payment, in minor units
/// @param underpaidUntil the end of the only extension for a transfer that is too small; null until
///   it is requested
@RecordBuilder
public record OfflinePayment(
        PaymentMethod method,
        int choices,
        @Nullable Pickup pendingPickup,
        long used,
        List<MoneyEntry> entries,
        @Nullable Instant underpaidUntil)
        implements OfflinePaymentBuilder.With {

    /// Each change of method or store sends an email.
    public static final int CHOICES_MAX = 5;

    public OfflinePayment {
        entries = List.copyOf(entries);
    }

    /// Returns what staff have received and not repaid as a surplus, in minor units.
    public long received() {
        return entries.stream().mapToLong(MoneyEntry::effect).sum();
    }

    public Optional<MoneyEntry> entry(UUID id) {
        return entries.stream().filter(it -> it.id().equals(id)).findAny();
    }

    /// Returns the entries that the bank may have reversed, and that staff have not voided.
    public List<MoneyEntry> reversedEntries() {
        return entries.stream()
                .filter(it -> it.reversedOn() != null && it.withdrawnAt() == null)
                .toList();
    }

    /// Returns the day on which the money of a payment arrived. That is the bank's booking date if
    /// the last part came from a statement, and never a day after the payment.
    ///
    /// @param paidAt when the shop booked the payment
    public LocalDate paidOn(Instant paidAt, ZoneId zone) {
        var day = LocalDate.ofInstant(paidAt, zone);
        return entries.stream()
                .filter(it -> it.kind() == MoneyEntry.Kind.RECEIVED && !it.at().isAfter(paidAt))
                .filter(it -> it.withdrawnAt() == null || it.withdrawnAt().isAfter(paidAt))
                .map(it ->
                        Objects.requireNonNullElse(
                                it.bookedOn(), LocalDate.ofInstant(it.at(), zone)))
                .max(Comparator.naturalOrder())
                .filter(day::isAfter)
                .orElse(day);
    }

    public OfflinePayment changedTo(PaymentMethod other) {
        return with().method(other).choices(choices + 1).build();
    }

    public OfflinePayment withoutEntries() {
        return withEntries(List.of());
    }

    /// Adds the entry, or replaces the one with its id.
    public OfflinePayment with(MoneyEntry entry) {
        Map<UUID, MoneyEntry> all = new LinkedHashMap<>();
        entries.forEach(it -> all.put(it.id(), it));
        all.put(entry.id(), entry);
        return withEntries(List.copyOf(all.values()));
    }
}

package com.winemall.order.orders.core;

import com.winemall.contracts.WayToPay;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The account of an order whose customer has chosen to pay the shop directly (ADR 87).
///
/// @param choices how many times the customer has chosen a different way or store
/// @param keptUntil the deadline that the first choice has asked for
/// @param counter has the code for the counter, until the order is made ready or collected
/// @param used how much of the money counts as the order's payment, in minor units
public record DirectPayment(
        WayToPay way,
        int choices,
        Instant keptUntil,
        @Nullable Pickup counter,
        long used,
        List<MoneyEntry> entries) {

    public DirectPayment {
        entries = List.copyOf(entries);
    }

    /// Returns what staff have received and not given back as a surplus, in minor units.
    public long received() {
        return entries.stream().mapToLong(MoneyEntry::effect).sum();
    }

    Optional<MoneyEntry> entry(UUID id) {
        return entries.stream().filter(it -> it.id().equals(id)).findAny();
    }

    DirectPayment changedTo(WayToPay other) {
        return new DirectPayment(other, choices + 1, keptUntil, counter, used, entries);
    }

    DirectPayment withCounter(@Nullable Pickup next) {
        return new DirectPayment(way, choices, keptUntil, next, used, entries);
    }

    DirectPayment withUsed(long amount) {
        return new DirectPayment(way, choices, keptUntil, counter, amount, entries);
    }

    DirectPayment askedUntil(Instant deadline) {
        return new DirectPayment(way, choices, deadline, counter, used, entries);
    }

    DirectPayment withoutEntries() {
        return new DirectPayment(way, choices, keptUntil, counter, used, List.of());
    }

    /// Adds the entry, or replaces the one with its id.
    DirectPayment with(MoneyEntry entry) {
        Map<UUID, MoneyEntry> all = new LinkedHashMap<>();
        entries.forEach(it -> all.put(it.id(), it));
        all.put(entry.id(), entry);
        return new DirectPayment(way, choices, keptUntil, counter, used, List.copyOf(all.values()));
    }
}

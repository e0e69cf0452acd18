package com.winemall.settings;

import com.winemall.contracts.LocalizedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Whether the shop issues invoices, and what they say beside the seller's particulars (ADR 103).
///
/// @param vatNumber the seller's; invoices need it, or else the seller's business number
/// @param prefix stands before the year in each number
/// @param retentionYears after the end of its year, for which a document outlives a deleted account
/// @param closingText stands at the end of each document
/// @param periods in which invoices were on, the oldest first. The shop records them itself
public record Invoicing(
        @Setting(initial = "false", required = true) boolean enabled,
        @Setting(max = "30") @Nullable String vatNumber,
        @Setting(max = "10") @Nullable String prefix,
        @Setting(initial = "10", min = "5", max = "30") int retentionYears,
        @Nullable LocalizedText closingText,
        List<InvoicingPeriod> periods)
        implements Section {

    /// Returns when invoices were first turned on, or empty if they never were.
    public Optional<Instant> firstEnabledAt() {
        return periods.stream().map(InvoicingPeriod::from).findFirst();
    }

    /// Returns whether a payment at this time gets an invoice.
    public boolean covers(Instant at) {
        return periods.stream().anyMatch(it -> it.contains(at));
    }

    /// Begins or ends a period if invoices have just been turned on or off.
    public Invoicing savedAt(Instant now) {
        var next = new ArrayList<>(periods);
        boolean wasEnabled = !periods.isEmpty() && periods.getLast().until() == null;
        if (enabled && !wasEnabled) {
            next.add(new InvoicingPeriod(now, null));
        } else if (wasEnabled && !enabled) {
            next.add(new InvoicingPeriod(next.removeLast().from(), now));
        }
        return SectionBuilder.from(this).set("periods", List.copyOf(next)).build();
    }

    /// @param until absent while invoices are on
    public record InvoicingPeriod(Instant from, @Nullable Instant until) {

        boolean contains(Instant at) {
            return !at.isBefore(from) && (until == null || at.isBefore(until));
        }
    }
}

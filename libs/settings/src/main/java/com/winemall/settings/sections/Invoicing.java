package com.winemall.settings.sections;

import com.winemall.contracts.LocalizedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The invoice settings.
///
/// @param enabled whether the shop issues invoices
/// @param vatNumber the seller's VAT number; invoices require this or the business registration
///   number
/// @param prefix the text before the year in each invoice number
/// @param retentionYears how long a deleted account's documents are retained, in years from the end
///   of the year of issue
/// @param closingText the footer text of each document
/// @param periods the periods in which invoicing was enabled, oldest first; recorded automatically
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

    /// A period in which invoicing was enabled.
    ///
    /// @param from the start of the period
    /// @param until the end of the period; absent while invoicing is enabled
    public record InvoicingPeriod(Instant from, @Nullable Instant until) {

        boolean contains(Instant at) {
            return !at.isBefore(from) && (until == null || at.isBefore(until));
        }
    }
}

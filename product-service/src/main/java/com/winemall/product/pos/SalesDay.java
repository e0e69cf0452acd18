package com.winemall.product.pos;

import com.winemall.product.pos.StockUpdateResult.Outcome;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Identifies a file without receipt numbers. Another file for the same day replaces it, by adding
/// reports of the differences, so that a count in between stays correct.
///
/// Their references are `day/2026-03-01/register/time#revision`. The register and the time may be
/// empty.
///
/// @param register what distinguishes several files of one day; may be empty
record SalesDay(LocalDate day, String register) {

    /// Returns how the references of the day's lines begin. The console knows this form.
    String prefix() {
        return "day/%s/%s/".formatted(day, register.replace("/", "%2F"));
    }

    boolean has(UpdateLine line) {
        return line.reference().startsWith(prefix());
    }

    /// Compares the file with what is recorded for one wine. If any line is invalid, nothing
    /// changes, because its earlier version would count as removed.
    ///
    /// @param byReference the wine's lines of this day; empty if the file no longer has the wine
    /// @param recorded the wine's totals of this day
    /// @param countedAt the time of the wine's latest count
    static Correction correction(
            Map<String, List<UpdateLine>> byReference,
            List<Total> recorded,
            @Nullable Instant countedAt,
            Instant now) {
        Map<String, Total> totals = new HashMap<>();
        recorded.forEach(it -> totals.put(it.reference(), it));
        var correction = new Correction(new HashMap<>(), new ArrayList<>());
        for (var lines : byReference.values()) {
            var report = StockReport.sumOf(lines, UpdateKind.DIFFERENCES, now).orElse(null);
            if (report == null) {
                return Correction.invalid(byReference);
            }
            var before = Optional.ofNullable(totals.remove(report.reference()));
            correction.add(report, before, countedAt);
        }
        for (var removed : totals.values()) {
            var none = new StockReport(removed.reference(), null, 0, removed.at());
            correction.add(none, Optional.of(removed), countedAt);
        }
        return correction;
    }

    /// The sum of all revisions of a report.
    ///
    /// @param reference the reference without the revision
    /// @param at the time of the latest units
    record Total(String reference, int quantity, Instant at, int revisions) {}

    /// @param outcomes the outcome for each reference
    /// @param differences the reports to record
    record Correction(Map<String, Outcome> outcomes, List<StockReport> differences) {

        private static Correction invalid(Map<String, List<UpdateLine>> byReference) {
            Map<String, Outcome> outcomes = new HashMap<>();
            byReference.keySet().forEach(it -> outcomes.put(it, Outcome.INVALID));
            return new Correction(outcomes, List.of());
        }

        private void add(StockReport report, Optional<Total> before, @Nullable Instant countedAt) {
            var difference =
                    new StockReport(
                            report.reference() + "#" + (before.map(Total::revisions).orElse(0) + 1),
                            null,
                            report.quantity() - before.map(Total::quantity).orElse(0),
                            report.at());
            var outcome =
                    before.isPresent() && difference.quantity() == 0
                            ? Outcome.ALREADY_RECORDED
                            : difference.outcome(Map.of(), countedAt);
            outcomes.put(report.reference(), outcome);
            if (outcome == Outcome.RECORDED) {
                differences.add(difference);
            }
        }
    }
}

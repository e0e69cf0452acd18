package com.winemall.product.pos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.winemall.contracts.ProductId;
import com.winemall.product.pos.StockUpdateResult.Outcome;
import com.winemall.product.pos.Upload.DayOfCount;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What is recorded about one wine, which decides what its lines change. Pure: no I/O.
///
/// @param reports the reports that have the reference or the [ReceiptKey] of a line
/// @param totals the totals of the update's [SalesDay]
/// @param countedAt the time of the wine's latest count
record RecordedReports(
        List<StockReport> reports, List<SalesDay.Total> totals, @Nullable Instant countedAt) {

    Decision decide(UpdateStock update, IdentifiedFile file, ProductId wine, ZonedDateTime now) {
        var decision = new Decision(new HashMap<>(), new ArrayList<>());
        var day = file.day();
        List<UpdateLine> ofDay = new ArrayList<>();
        List<UpdateLine> others = new ArrayList<>();
        for (var line : file.linesOf(wine)) {
            if (file.recordedLines().contains(line.line())) {
                decision.add(List.of(line), Outcome.ALREADY_RECORDED);
            } else {
                (day != null && day.has(line) ? ofDay : others).add(placed(line, update.upload()));
            }
        }
        addReports(decision, byReference(others), update.kind(), now);
        var replaced = totals.stream().filter(it -> file.replaces().test(it.reference()));
        addCorrections(decision, byReference(ofDay), replaced, now.toInstant());
        return decision;
    }

    private UpdateLine placed(UpdateLine line, Upload upload) {
        return countedAt != null
                        && line.spans(countedAt)
                        && upload.dayOfCount() == DayOfCount.BEFORE
                ? line.withAt(countedAt)
                : line;
    }

    private static Map<String, List<UpdateLine>> byReference(List<UpdateLine> lines) {
        return lines.stream()
                .collect(groupingBy(UpdateLine::reference, LinkedHashMap::new, toList()));
    }

    /// Lines are compared with the report of their reference, or else with the reports of their
    /// receipt whose time they share. Such a report may be the sum of several of them.
    private void addReports(
            Decision decision,
            Map<String, List<UpdateLine>> byReference,
            UpdateKind kind,
            ZonedDateTime now) {
        Map<String, List<StockReport>> sameReference = new HashMap<>();
        Map<String, List<StockReport>> sameReceipt = new HashMap<>();
        for (var report : reports) {
            if (byReference.containsKey(report.reference())) {
                sameReference.put(report.reference(), List.of(report));
            } else if (report.receiptKey() != null) {
                sameReceipt
                        .computeIfAbsent(report.receiptKey(), _ -> new ArrayList<>())
                        .add(report);
            }
        }
        Map<List<StockReport>, List<UpdateLine>> known = new HashMap<>();
        byReference.forEach((reference, lines) -> {
            var report = StockReport.sumOf(lines, kind, now.toInstant()).orElse(null);
            var first = lines.getFirst();
            var earlier =
                    sameReference.getOrDefault(
                            reference,
                            sameReceipt.getOrDefault(first.receiptKey(), List.of()).stream()
                                    .filter(it -> sharesTime(first, it, now.getZone()))
                                    .toList());
            if (report == null) {
                decision.add(lines, Outcome.INVALID);
            } else if (earlier.isEmpty()) {
                decision.add(lines, report, report.outcome(countedAt));
            } else {
                known.computeIfAbsent(earlier, _ -> new ArrayList<>()).addAll(lines);
            }
        });
        known.forEach((earlier, lines) -> {
            boolean isSame =
                    earlier.stream().mapToLong(StockReport::quantity).sum()
                            == lines.stream().mapToLong(UpdateLine::quantity).sum();
            decision.add(lines, isSame ? Outcome.ALREADY_RECORDED : Outcome.CONFLICT);
        });
    }

    /// A line without a date would otherwise match its number on each earlier day.
    private static boolean sharesTime(UpdateLine line, StockReport report, ZoneId zone) {
        var period = Period.ofReport(report.reference(), report.at(), zone);
        return line.period() == null ? period.isUndated() : line.period().overlaps(period);
    }

    /// Records the differences between the lines of a day and the totals that they replace. If any
    /// line is invalid, nothing changes, because its earlier version would count as removed.
    private void addCorrections(
            Decision decision,
            Map<String, List<UpdateLine>> byReference,
            Stream<SalesDay.Total> replaced,
            Instant now) {
        var sums =
                byReference.values().stream()
                        .flatMap(it -> StockReport.sumOf(it, UpdateKind.DIFFERENCES, now).stream())
                        .toList();
        if (sums.size() < byReference.size()) {
            byReference.values().forEach(it -> decision.add(it, Outcome.INVALID));
            return;
        }
        Map<String, SalesDay.Total> before = new HashMap<>();
        replaced.forEach(it -> before.put(it.reference(), it));
        for (var sum : sums) {
            var lines = Objects.requireNonNull(byReference.get(sum.reference()));
            addCorrection(decision, lines, sum, before.remove(sum.reference()));
        }
        for (var removed : before.values()) {
            var none = new StockReport(removed.reference(), null, 0, removed.at());
            addCorrection(decision, List.of(), none, removed);
        }
    }

    private void addCorrection(
            Decision decision,
            List<UpdateLine> lines,
            StockReport sum,
            SalesDay.@Nullable Total before) {
        var difference =
                new StockReport(
                        sum.reference() + "#" + (before == null ? 1 : before.revisions() + 1),
                        null,
                        sum.quantity() - (before == null ? 0 : before.quantity()),
                        sum.at());
        boolean isSame = before != null && difference.quantity() == 0;
        decision.add(
                lines,
                difference,
                isSame ? Outcome.ALREADY_RECORDED : difference.outcome(countedAt));
    }

    /// @param outcomes the outcome of each line, by its number
    record Decision(Map<Integer, Outcome> outcomes, List<StockReport> newReports) {

        Outcome outcomeOf(UpdateLine line) {
            return Objects.requireNonNull(outcomes.get(line.line()));
        }

        private void add(List<UpdateLine> lines, Outcome outcome) {
            lines.forEach(it -> outcomes.put(it.line(), outcome));
        }

        private void add(List<UpdateLine> lines, StockReport report, Outcome outcome) {
            add(lines, outcome);
            if (outcome == Outcome.RECORDED) {
                newReports.add(report);
            }
        }
    }
}

package com.winemall.product.pos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.ProductId;
import com.winemall.product.pos.StockUpdateResult.Outcome;
import com.winemall.product.pos.StockUpdateResult.StockLineResult;
import com.winemall.product.pos.StockUpdateResult.WineStockChange;
import com.winemall.product.pos.WineMatcher.Candidate;
import com.winemall.product.pos.WineMatcher.Match;
import com.winemall.product.stock.PosChange;
import com.winemall.product.stock.RecordPosSaleHandler;
import com.winemall.product.stock.core.PosSaleSources;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Records differences, deliveries or a count. Each batch of wines has a transaction of its own, so
/// that a long file does not make orders wait. An update that was interrupted is completed by
/// sending it again.
@Component
class UpdateStockHandler {

    static final int WINES_PER_BATCH = 100;

    /// A later positive difference is more likely a delivery than the correction of a sale.
    private static final Duration TIME_TO_VOID = Duration.ofDays(1);

    private final StockReportRepository reports;
    private final DepartureClient departures;
    private final RecordPosSaleHandler recordPosSaleHandler;
    private final TransactionTemplate transaction;
    private final Clock clock;

    UpdateStockHandler(
            StockReportRepository reports,
            DepartureClient departures,
            RecordPosSaleHandler recordPosSaleHandler,
            TransactionTemplate transaction,
            Clock clock) {
        this.reports = reports;
        this.departures = departures;
        this.recordPosSaleHandler = recordPosSaleHandler;
        this.transaction = transaction;
        this.clock = clock;
    }

    StockUpdateResult handle(UpdateStock update) {
        var ofEarlierFile =
                Optional.ofNullable(update.day()).stream()
                        .flatMap(it -> reports.winesOf(it).stream())
                        .map(it -> new WineNumber(it, "", ""))
                        .toList();
        var wines =
                reports.winesWith(
                        Stream.concat(
                                        update.lines().stream().map(UpdateLine::wine),
                                        ofEarlierFile.stream())
                                .collect(toSet()));
        var result =
                new StockUpdateResult(
                        new ArrayList<>(), new ArrayList<>(), !ofEarlierFile.isEmpty());
        Map<Candidate, List<UpdateLine>> byWine = new LinkedHashMap<>();
        Map<WineNumber, Match> matches = new HashMap<>();
        for (var line : update.lines()) {
            switch (matches.computeIfAbsent(line.wine(), it -> wines.find(it, update.kind()))) {
                case Match.One(var wine) ->
                        byWine.computeIfAbsent(wine, _ -> new ArrayList<>()).add(line);
                case Match.None(var outcome) -> addResults(result, List.of(line), outcome, null);
            }
        }
        for (var number : ofEarlierFile) {
            if (wines.find(number, update.kind()) instanceof Match.One(var wine)) {
                byWine.putIfAbsent(wine, List.of());
            }
        }
        var now = clock.instant();
        var departuresByWine = departuresBefore(update, byWine.keySet(), now);
        byWine.entrySet().stream()
                .map(it ->
                        new WineUpdate(
                                it.getKey(),
                                it.getValue(),
                                departuresByWine.getOrDefault(it.getKey().id().value(), List.of()),
                                now))
                .gather(Gatherers.windowFixed(WINES_PER_BATCH))
                .forEachOrdered(batch ->
                        transaction.executeWithoutResult(_ -> updateAll(update, batch, result)));
        result.lines().sort(Comparator.comparingInt(StockLineResult::line));
        return result;
    }

    /// All lines of a count have the same time. Differences do not depend on order-service.
    private Map<UUID, List<Departure>> departuresBefore(
            UpdateStock update, Set<Candidate> wines, Instant now) {
        if (update.kind() != UpdateKind.COUNT || wines.isEmpty()) {
            return Map.of();
        }
        var time = Collections.min(List.of(update.lines().getFirst().at(), now));
        var ids = wines.stream().map(it -> it.id().value()).collect(toSet());
        return time.isBefore(Instant.EPOCH)
                ? Map.of()
                : departures.until(time, ids).stream().collect(groupingBy(Departure::productId));
    }

    private void updateAll(UpdateStock update, List<WineUpdate> batch, StockUpdateResult result) {
        var recorded =
                reports.lockAndRead(
                        batch.stream().collect(toMap(it -> it.wine().id(), WineUpdate::lines)),
                        update.kind(),
                        update.day());
        Map<ProductId, List<StockReport>> newReports = new HashMap<>();
        Map<Candidate, PosChange> changes = new LinkedHashMap<>();
        for (var wineUpdate : batch) {
            var wine = wineUpdate.wine();
            var ofWine = recorded.get(wine.id());
            if (ofWine == null) {
                addResults(result, wineUpdate.lines(), Outcome.UNKNOWN, null);
                continue;
            }
            var added = newReports(update, wineUpdate, ofWine, result);
            newReports.put(wine.id(), added);
            change(update.kind(), wineUpdate, added).ifPresent(it -> changes.put(wine, it));
        }
        var sources = apply(update, newReports, List.copyOf(changes.values()));
        changes.forEach((wine, change) ->
                result.wines()
                        .add(
                                new WineStockChange(
                                        wine.id(),
                                        wine.title(),
                                        change.movement().quantity(),
                                        sources.get(wine.id()))));
    }

    private Map<ProductId, PosSaleSources> apply(
            UpdateStock update,
            Map<ProductId, List<StockReport>> newReports,
            List<PosChange> changes) {
        if (update.isPreview()) {
            return recordPosSaleHandler.preview(changes);
        }
        reports.add(update.kind(), newReports);
        return recordPosSaleHandler.handle(changes, update.by());
    }

    /// Adds the outcome of each line to the result, and returns the reports to record.
    private static List<StockReport> newReports(
            UpdateStock update,
            WineUpdate wineUpdate,
            StockReportRepository.Recorded recorded,
            StockUpdateResult result) {
        var wine = wineUpdate.wine();
        var lines = wineUpdate.lines();
        var day = update.day();
        var byReference = byReference(lines.stream().filter(it -> day == null || !day.has(it)));
        var countedAt = recorded.countedAt();
        List<StockReport> newReports = new ArrayList<>();
        for (var same : byReference.values()) {
            var report = StockReport.sumOf(same, update.kind(), wineUpdate.now());
            var outcome =
                    report.map(it -> it.outcome(recorded.quantities(), countedAt))
                            .orElse(Outcome.INVALID);
            addResults(result, same, outcome, wine.id());
            if (outcome == Outcome.RECORDED) {
                newReports.add(report.orElseThrow());
            }
        }
        if (day != null) {
            var ofDay = byReference(lines.stream().filter(day::has));
            var correction =
                    SalesDay.correction(ofDay, recorded.totals(), countedAt, wineUpdate.now());
            correction
                    .outcomes()
                    .forEach((reference, outcome) ->
                            addResults(
                                    result,
                                    ofDay.getOrDefault(reference, List.of()),
                                    outcome,
                                    wine.id()));
            newReports.addAll(correction.differences());
        }
        return newReports;
    }

    private static Map<String, List<UpdateLine>> byReference(Stream<UpdateLine> lines) {
        return lines.collect(groupingBy(UpdateLine::reference, LinkedHashMap::new, toList()));
    }

    /// Differences are added up first, so that no order loses its bottle to a sale that was voided.
    private Optional<PosChange> change(
            UpdateKind kind, WineUpdate wineUpdate, List<StockReport> newReports) {
        if (newReports.isEmpty()) {
            return Optional.empty();
        }
        var wine = wineUpdate.wine().id();
        var reference = StockReportRepository.inLedger(kind, newReports.getFirst());
        if (kind == UpdateKind.COUNT) {
            int units = reports.changeFor(wine, newReports.getFirst(), wineUpdate.departures());
            return units == 0
                    ? Optional.empty()
                    : Optional.of(new PosChange.Count(wine, units, reference));
        }
        int units = newReports.stream().mapToInt(StockReport::quantity).reduce(0, Math::addExact);
        if (units > 0) {
            int found = foundUnitsExplainedBy(kind, wine, newReports);
            return Optional.of(new PosChange.Return(wine, units, found, reference));
        }
        return units == 0
                ? Optional.empty()
                : Optional.of(new PosChange.Sale(wine, -units, reference));
    }

    /// A difference may correct the sale that found the units. A delivery explains only those that
    /// were sold between its arrival and its report.
    private int foundUnitsExplainedBy(
            UpdateKind kind, ProductId wine, List<StockReport> newReports) {
        if (kind == UpdateKind.DIFFERENCES) {
            return reports.foundSince(wine, clock.instant().minus(TIME_TO_VOID));
        }
        var arrival = Collections.min(newReports.stream().map(StockReport::at).toList());
        return Math.min(reports.foundSince(wine, arrival), reports.soldSince(wine, arrival));
    }

    private static void addResults(
            StockUpdateResult result,
            List<UpdateLine> lines,
            Outcome outcome,
            @Nullable ProductId wine) {
        lines.forEach(it ->
                result.lines()
                        .add(
                                new StockLineResult(
                                        it.line(),
                                        it.wine().displayText(),
                                        outcome,
                                        wine,
                                        it.unreadable())));
    }

    /// @param departures the departures from the shop; empty unless the lines are a count
    private record WineUpdate(
            Candidate wine, List<UpdateLine> lines, List<Departure> departures, Instant now) {}
}

package com.winemall.product.pos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.ProductId;
import com.winemall.product.pos.StockUpdateResult.Outcome;
import com.winemall.product.pos.StockUpdateResult.StockLineResult;
import com.winemall.product.pos.StockUpdateResult.WineStockChange;
import com.winemall.product.pos.WineMatcher.Candidate;
import com.winemall.product.pos.WineMatcher.Match;
import com.winemall.product.stock.RecordPosSaleHandler;
import com.winemall.product.stock.StockRepository;
import com.winemall.product.stock.core.PosSaleSources;
import com.winemall.product.stock.core.StockMovement;
import com.winemall.starter.clients.api.DepartureLookupApi.Departure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Records differences, deliveries or a count. Each wine has a transaction of its own, so that a
/// long file does not make orders wait. An update that was interrupted is completed by sending it
/// again.
@Component
class UpdateStockHandler {

    private static final String COUNTED = "Stock count";

    /// A later positive difference is more likely a delivery than the correction of a sale.
    private static final Duration TIME_TO_VOID = Duration.ofDays(1);

    private final StockRepository stocks;
    private final StockReportRepository reports;
    private final DepartureClient departures;
    private final RecordPosSaleHandler recordPosSaleHandler;
    private final TransactionTemplate transaction;
    private final Clock clock;

    UpdateStockHandler(
            StockRepository stocks,
            StockReportRepository reports,
            DepartureClient departures,
            RecordPosSaleHandler recordPosSaleHandler,
            TransactionTemplate transaction,
            Clock clock) {
        this.stocks = stocks;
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
                                .toList());
        var result =
                new StockUpdateResult(
                        new ArrayList<>(), new ArrayList<>(), !ofEarlierFile.isEmpty());
        Map<Candidate, List<UpdateLine>> byWine = new LinkedHashMap<>();
        for (var line : update.lines()) {
            switch (wines.find(line.wine(), update.kind())) {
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
        byWine.forEach((wine, lines) -> {
            var wineUpdate =
                    new WineUpdate(
                            wine,
                            lines,
                            departuresByWine.getOrDefault(wine.id().value(), List.of()),
                            now);
            transaction.executeWithoutResult(_ -> updateWine(update, wineUpdate, result));
        });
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

    private void updateWine(UpdateStock update, WineUpdate wineUpdate, StockUpdateResult result) {
        var wine = wineUpdate.wine();
        var lines = wineUpdate.lines();
        if (!reports.lock(wine.id())) {
            addResults(result, lines, Outcome.UNKNOWN, null);
            return;
        }
        var day = update.day();
        var byReference = byReference(lines.stream().filter(it -> day == null || !day.has(it)));
        var recorded = reports.quantities(wine.id(), update.kind(), byReference.keySet());
        var countedAt = reports.countedAt(wine.id()).orElse(null);
        List<StockReport> newReports = new ArrayList<>();
        for (var same : byReference.values()) {
            var report = StockReport.sumOf(same, update.kind(), wineUpdate.now());
            var outcome = report.map(it -> it.outcome(recorded, countedAt)).orElse(Outcome.INVALID);
            addResults(result, same, outcome, wine.id());
            if (outcome == Outcome.RECORDED) {
                newReports.add(report.orElseThrow());
            }
        }
        if (day != null) {
            var ofDay = byReference(lines.stream().filter(day::has));
            var correction =
                    SalesDay.correction(
                            ofDay, reports.totals(wine.id(), day), countedAt, wineUpdate.now());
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
        if (!newReports.isEmpty()) {
            apply(update, wineUpdate, newReports).ifPresent(result.wines()::add);
        }
    }

    private static Map<String, List<UpdateLine>> byReference(Stream<UpdateLine> lines) {
        return lines.collect(groupingBy(UpdateLine::reference, LinkedHashMap::new, toList()));
    }

    /// Differences are added up first, so that no order loses its bottle to a sale that was voided.
    private Optional<WineStockChange> apply(
            UpdateStock update, WineUpdate wineUpdate, List<StockReport> newReports) {
        var wine = wineUpdate.wine();
        int change =
                switch (update.kind()) {
                    case COUNT ->
                            reports.changeFor(
                                    wine.id(), newReports.getFirst(), wineUpdate.departures());
                    case DIFFERENCES, DELIVERIES ->
                            newReports.stream()
                                    .mapToInt(StockReport::quantity)
                                    .reduce(0, Math::addExact);
                };
        Optional<PosSaleSources> sources;
        if (update.isPreview()) {
            sources =
                    change < 0
                            ? recordPosSaleHandler.preview(wine.id(), -change)
                            : Optional.empty();
        } else {
            reports.add(wine.id(), update.kind(), newReports);
            sources = move(update, wine.id(), change, newReports);
        }
        return change == 0
                ? Optional.empty()
                : Optional.of(
                        new WineStockChange(wine.id(), wine.title(), change, sources.orElse(null)));
    }

    private Optional<PosSaleSources> move(
            UpdateStock update, ProductId wine, int change, List<StockReport> newReports) {
        var reference = StockReportRepository.inLedger(update.kind(), newReports.getFirst());
        boolean isCount = update.kind() == UpdateKind.COUNT;
        if (change < 0) {
            var sources =
                    isCount
                            ? recordPosSaleHandler.writeOff(wine, -change, reference, COUNTED)
                            : recordPosSaleHandler.handle(wine, -change, reference);
            stocks.recordAuthor(
                    wine,
                    isCount ? StockMovement.Kind.CORRECTED : StockMovement.Kind.POS,
                    reference,
                    update.by());
            return sources;
        }
        if (change > 0) {
            if (isCount) {
                recordPosSaleHandler.addCounted(wine, change, reference, COUNTED);
            } else {
                int found = foundUnitsExplainedBy(update.kind(), wine, newReports);
                recordPosSaleHandler.restock(wine, change, found, reference);
            }
            stocks.recordAuthor(wine, StockMovement.Kind.CORRECTED, reference, update.by());
        }
        return Optional.empty();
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

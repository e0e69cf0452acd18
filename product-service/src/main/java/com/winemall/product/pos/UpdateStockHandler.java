package com.winemall.product.pos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.pos.StockUpdateResult.Outcome;
import com.winemall.product.pos.StockUpdateResult.StockLineResult;
import com.winemall.product.pos.StockUpdateResult.WineStockChange;
import com.winemall.product.pos.WineMatcher.Candidate;
import com.winemall.product.pos.WineMatcher.Match;
import com.winemall.product.stock.PosChange;
import com.winemall.product.stock.RecordPosSaleHandler;
import com.winemall.product.stock.core.PosSaleSources;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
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
    private final SalesFileService files;
    private final DepartureClient departures;
    private final RecordPosSaleHandler recordPosSaleHandler;
    private final TransactionTemplate transaction;
    private final CurrentSettings settings;
    private final Clock clock;

    UpdateStockHandler(
            StockReportRepository reports,
            SalesFileService files,
            DepartureClient departures,
            RecordPosSaleHandler recordPosSaleHandler,
            TransactionTemplate transaction,
            CurrentSettings settings,
            Clock clock) {
        this.reports = reports;
        this.files = files;
        this.departures = departures;
        this.recordPosSaleHandler = recordPosSaleHandler;
        this.transaction = transaction;
        this.settings = settings;
        this.clock = clock;
    }

    /// @throws ProblemException `DAY_HAS_FILE` or `COUNTED_THAT_DAY`, before anything is stored
    StockUpdateResult handle(UpdateStock update) {
        var wines =
                reports.winesWith(update.lines().stream().map(UpdateLine::wine).collect(toSet()));
        Map<ProductId, Candidate> candidates = new LinkedHashMap<>();
        Map<ProductId, List<UpdateLine>> byWine = new HashMap<>();
        Map<WineNumber, Match> matches = new HashMap<>();
        List<StockLineResult> lineResults = new ArrayList<>();
        for (var line : update.lines()) {
            switch (matches.computeIfAbsent(line.wine(), it -> wines.find(it, update.kind()))) {
                case Match.One(var wine) -> {
                    candidates.putIfAbsent(wine.id(), wine);
                    byWine.computeIfAbsent(wine.id(), _ -> new ArrayList<>()).add(line);
                }
                case Match.None(var outcome) -> lineResults.add(line.result(outcome, null));
            }
        }
        var now = clock.instant().atZone(settings.get().zone());
        var file =
                update.upload().equals(Upload.NONE)
                        ? IdentifiedFile.of(byWine)
                        : transaction.execute(_ -> admit(update, byWine, now));
        var replaced = file.replacedWines().stream().map(it -> new WineNumber(it, "", "")).toList();
        if (!replaced.isEmpty()) {
            reports.winesWith(Set.copyOf(replaced))
                    .all()
                    .forEach(it -> candidates.putIfAbsent(it.id(), it));
        }
        var result = new StockUpdateResult(lineResults, new ArrayList<>(), !replaced.isEmpty());
        var departuresByWine = departuresBefore(update, candidates.keySet(), now.toInstant());
        candidates.values().stream()
                .map(it ->
                        new WineUpdate(
                                it,
                                file.linesOf(it.id()),
                                departuresByWine.getOrDefault(it.id().value(), List.of())))
                .gather(Gatherers.windowFixed(WINES_PER_BATCH))
                .forEachOrdered(batch ->
                        transaction.executeWithoutResult(
                                _ -> updateAll(update, file, batch, now, result)));
        result.lines().sort(Comparator.comparingInt(StockLineResult::line));
        return result;
    }

    /// Registers a file, unless the caller has to answer a question about it first.
    private IdentifiedFile admit(
            UpdateStock update, Map<ProductId, List<UpdateLine>> byWine, ZonedDateTime now) {
        var file = files.identify(update, byWine, now.getZone());
        if (update.upload().dayOfCount() == null) {
            requireKnownSideOfCounts(update, file, now);
        }
        return file;
    }

    /// Either guess would do harm: deducting what a count has covered takes bottles from orders,
    /// and skipping what it has not oversells.
    private void requireKnownSideOfCounts(
            UpdateStock update, IdentifiedFile file, ZonedDateTime now) {
        Map<ProductId, List<UpdateLine>> unclear = new HashMap<>();
        reports.countedAt(file.lines().keySet())
                .forEach((wine, time) -> {
                    if (file.linesOf(wine).stream().anyMatch(it -> it.spans(time))) {
                        unclear.put(wine, file.linesOf(wine));
                    }
                });
        if (unclear.isEmpty()) {
            return;
        }
        reports.read(unclear, update.kind(), file.day())
                .forEach((wine, recorded) -> {
                    var decision = recorded.decide(update, file, wine, now);
                    for (var line : file.linesOf(wine)) {
                        if (line.spans(recorded.countedAt())
                                && decision.outcomeOf(line) == Outcome.RECORDED) {
                            throw countedThatDay(line, recorded.countedAt());
                        }
                    }
                });
    }

    private static ProblemException countedThatDay(UpdateLine line, @Nullable Instant countedAt) {
        return new ProblemException(
                ProductProblem.COUNTED_THAT_DAY,
                "Row %d has no time, and its wine was counted on its day. Send dayOfCount=BEFORE if the count covers such rows, or else dayOfCount=AFTER"
                        .formatted(line.line()),
                Map.of("countedAt", Objects.requireNonNull(countedAt)));
    }

    /// All lines of a count have the same time. Differences do not depend on order-service.
    private Map<UUID, List<Departure>> departuresBefore(
            UpdateStock update, Set<ProductId> wines, Instant now) {
        if (update.kind() != UpdateKind.COUNT || wines.isEmpty()) {
            return Map.of();
        }
        var time = Collections.min(List.of(update.lines().getFirst().at(), now));
        var ids = wines.stream().map(ProductId::value).collect(toSet());
        return time.isBefore(Instant.EPOCH)
                ? Map.of()
                : departures.until(time, ids).stream().collect(groupingBy(Departure::productId));
    }

    private void updateAll(
            UpdateStock update,
            IdentifiedFile file,
            List<WineUpdate> batch,
            ZonedDateTime now,
            StockUpdateResult result) {
        var present = reports.lock(batch.stream().map(it -> it.wine().id()).collect(toSet()));
        var recorded =
                reports.read(
                        present.stream().collect(toMap(it -> it, file::linesOf)),
                        update.kind(),
                        file.day());
        Map<ProductId, List<StockReport>> newReports = new HashMap<>();
        Map<Candidate, PosChange> changes = new LinkedHashMap<>();
        for (var wineUpdate : batch) {
            var wine = wineUpdate.wine();
            var ofWine = recorded.get(wine.id());
            if (ofWine == null) {
                wineUpdate
                        .lines()
                        .forEach(it -> result.lines().add(it.result(Outcome.UNKNOWN, null)));
                continue;
            }
            var decision = ofWine.decide(update, file, wine.id(), now);
            wineUpdate
                    .lines()
                    .forEach(
                            it -> result.lines().add(it.result(decision.outcomeOf(it), wine.id())));
            newReports.put(wine.id(), decision.newReports());
            change(update.kind(), wineUpdate, decision.newReports())
                    .ifPresent(it -> changes.put(wine, it));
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

    /// @param departures the departures from the shop; empty unless the lines are a count
    private record WineUpdate(Candidate wine, List<UpdateLine> lines, List<Departure> departures) {}
}

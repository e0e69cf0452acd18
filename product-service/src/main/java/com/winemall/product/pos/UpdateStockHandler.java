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
import com.winemall.product.stock.MovementAuthorRepository;
import com.winemall.product.stock.PosSaleSources;
import com.winemall.product.stock.RecordPosSaleHandler;
import com.winemall.product.stock.StockMovement;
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
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Records differences or a count. Each wine has a transaction of its own, so that a long file does
/// not make orders wait. An update that was interrupted is completed by sending it again.
@Component
class UpdateStockHandler {

    private static final String COUNTED = "Stock count";

    /// A later positive difference is more likely a delivery than the correction of a sale.
    private static final Duration TIME_TO_VOID = Duration.ofDays(1);

    private final MovementAuthorRepository authors;
    private final StockReportRepository reports;
    private final DepartureClient departures;
    private final RecordPosSaleHandler selling;
    private final TransactionTemplate transaction;
    private final Clock clock;

    UpdateStockHandler(
            MovementAuthorRepository authors,
            StockReportRepository reports,
            DepartureClient departures,
            RecordPosSaleHandler selling,
            TransactionTemplate transaction,
            Clock clock) {
        this.authors = authors;
        this.reports = reports;
        this.departures = departures;
        this.selling = selling;
        this.transaction = transaction;
        this.clock = clock;
    }

    StockUpdateResult handle(UpdateStock update) {
        var wines = reports.winesWith(update.lines().stream().map(UpdateLine::wine).toList());
        var result = new StockUpdateResult(new ArrayList<>(), new ArrayList<>());
        Map<Candidate, List<UpdateLine>> byWine = new LinkedHashMap<>();
        for (var line : update.lines()) {
            switch (wines.find(line.wine(), update.kind())) {
                case Match.One(var wine) ->
                        byWine.computeIfAbsent(wine, _ -> new ArrayList<>()).add(line);
                case Match.None(var outcome) -> note(result, List.of(line), outcome, null);
            }
        }
        var now = clock.instant();
        var gone = departuresBefore(update, byWine.keySet(), now);
        byWine.forEach((wine, lines) -> {
            var own =
                    new WineUpdate(
                            wine, lines, gone.getOrDefault(wine.id().value(), List.of()), now);
            transaction.executeWithoutResult(_ -> updateWine(update, own, result));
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

    private void updateWine(UpdateStock update, WineUpdate own, StockUpdateResult result) {
        var wine = own.wine();
        var lines = own.lines();
        if (!reports.lock(wine.id())) {
            note(result, lines, Outcome.UNKNOWN, null);
            return;
        }
        var byReference =
                lines.stream()
                        .collect(groupingBy(UpdateLine::reference, LinkedHashMap::new, toList()));
        var recorded = reports.quantities(wine.id(), update.kind(), byReference.keySet());
        var countedAt = reports.countedAt(wine.id()).orElse(null);
        List<StockReport> fresh = new ArrayList<>();
        for (var same : byReference.values()) {
            var report = StockReport.sumOf(same, update.kind(), own.now());
            var outcome = report.map(it -> it.outcome(recorded, countedAt)).orElse(Outcome.INVALID);
            note(result, same, outcome, wine.id());
            if (outcome == Outcome.RECORDED) {
                fresh.add(report.orElseThrow());
            }
        }
        if (!fresh.isEmpty()) {
            apply(update, own, fresh).ifPresent(result.wines()::add);
        }
    }

    /// Differences are added up first, so that no order loses its bottle to a sale that was voided.
    private Optional<WineStockChange> apply(
            UpdateStock update, WineUpdate own, List<StockReport> fresh) {
        var wine = own.wine();
        int change =
                switch (update.kind()) {
                    case COUNT -> reports.changeFor(wine.id(), fresh.getFirst(), own.departures());
                    case DIFFERENCES ->
                            fresh.stream()
                                    .mapToInt(StockReport::quantity)
                                    .reduce(0, Math::addExact);
                };
        Optional<PosSaleSources> taking;
        if (update.isPreview()) {
            taking = change < 0 ? selling.preview(wine.id(), -change) : Optional.empty();
        } else {
            reports.add(wine.id(), update.kind(), fresh);
            taking =
                    move(
                            update,
                            wine.id(),
                            change,
                            StockReportRepository.inLedger(update.kind(), fresh.getFirst()));
        }
        return change == 0
                ? Optional.empty()
                : Optional.of(
                        new WineStockChange(wine.id(), wine.title(), change, taking.orElse(null)));
    }

    private Optional<PosSaleSources> move(
            UpdateStock update, ProductId wine, int change, String reference) {
        boolean isCount = update.kind() == UpdateKind.COUNT;
        if (change < 0) {
            var taking =
                    isCount
                            ? selling.writeOff(wine, -change, reference, COUNTED)
                            : selling.handle(wine, -change, reference);
            authors.note(
                    wine,
                    isCount ? StockMovement.Kind.CORRECTED : StockMovement.Kind.POS,
                    reference,
                    update.by());
            return taking;
        }
        if (change > 0) {
            if (isCount) {
                selling.addCounted(wine, change, reference, COUNTED);
            } else {
                int found = reports.foundSince(wine, clock.instant().minus(TIME_TO_VOID));
                selling.takeBack(wine, change, found, reference);
            }
            authors.note(wine, StockMovement.Kind.CORRECTED, reference, update.by());
        }
        return Optional.empty();
    }

    private static void note(
            StockUpdateResult result,
            List<UpdateLine> lines,
            Outcome outcome,
            @Nullable ProductId wine) {
        lines.forEach(it ->
                result.lines()
                        .add(new StockLineResult(it.line(), it.wine().shown(), outcome, wine)));
    }

    /// @param departures the departures from the shop; empty unless the lines are a count
    private record WineUpdate(
            Candidate wine, List<UpdateLine> lines, List<Departure> departures, Instant now) {}
}

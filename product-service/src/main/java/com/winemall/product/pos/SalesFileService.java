package com.winemall.product.pos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.pos.Upload.EarlierFile;
import com.winemall.starter.web.ProblemException;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.util.DigestUtils;

/// Decides whether a file is new, is sent again, replaces the earlier files of its [SalesDay], or
/// is added to them.
@Component
class SalesFileService {

    private final SalesFileRepository files;
    private final StockReportRepository reports;

    SalesFileService(SalesFileRepository files, StockReportRepository reports) {
        this.files = files;
        this.reports = reports;
    }

    /// Registers the file, unless the update is a preview. Call it within a transaction.
    ///
    /// @param lines the lines that have matched a wine
    /// @throws ProblemException `DAY_HAS_FILE`
    IdentifiedFile identify(
            UpdateStock update, Map<ProductId, List<UpdateLine>> lines, ZoneId zone) {
        var upload = update.upload();
        var day = upload.salesDay();
        if (day == null) {
            return upload.hasReceipts() && !upload.reference().isEmpty()
                    ? IdentifiedFile.partlyRecorded(
                            lines, recordedAs(upload.name(), lines, _ -> true, zone))
                    : IdentifiedFile.of(lines);
        }
        var known = files.lock(day);
        var recorded =
                known.isEmpty()
                        ? recordedAs(
                                day.prefix(),
                                lines,
                                it -> upload.hasReceipts() || day.has(it),
                                zone)
                        : Set.<Integer>of();
        return upload.hasReceipts() || !recorded.isEmpty()
                ? IdentifiedFile.partlyRecorded(lines, recorded)
                : placeInDay(update, lines, day, known);
    }

    /// Recognises a file that was recorded without a fingerprint, perhaps with fewer columns
    /// mapped, by its total for each wine.
    ///
    /// @return the numbers of its recorded lines; empty if it is another file
    private Set<Integer> recordedAs(
            String name,
            Map<ProductId, List<UpdateLine>> lines,
            Predicate<UpdateLine> hadName,
            ZoneId zone) {
        Set<Integer> numbers = new HashSet<>();
        for (var total : reports.totalsNamed(name)) {
            var ofWine =
                    lines.getOrDefault(total.productId(), List.of()).stream()
                            .filter(hadName)
                            .toList();
            var period = Period.upTo(total.at(), zone);
            if (ofWine.stream().mapToLong(UpdateLine::quantity).sum() != total.quantity()
                    || ofWine.stream()
                            .anyMatch(it -> it.period() != null && !it.period().overlaps(period))) {
                return Set.of();
            }
            ofWine.forEach(it -> numbers.add(it.line()));
        }
        return Set.copyOf(numbers);
    }

    private IdentifiedFile placeInDay(
            UpdateStock update,
            Map<ProductId, List<UpdateLine>> lines,
            SalesDay day,
            Map<String, Boolean> known) {
        var fingerprint = fingerprint(update.lines());
        var earlierWines = reports.winesOf(day);
        var choice = update.upload().earlierFile();
        var wasAdded = known.get(fingerprint);
        if (wasAdded != null && choice != EarlierFile.REPLACE) {
            return beside(lines, day, wasAdded ? fingerprint : "", earlierWines);
        }
        boolean isFirst = known.isEmpty() && earlierWines.isEmpty();
        if (!isFirst && choice == null && day.register().isEmpty()) {
            throw new ProblemException(
                    ProductProblem.DAY_HAS_FILE,
                    "Another file was imported for %s. Send earlierFile=REPLACE if this one has all sales of the day, or earlierFile=ADD if it has further ones"
                            .formatted(day.day()));
        }
        boolean isAdded = !isFirst && choice == EarlierFile.ADD;
        boolean hasUsableLine =
                lines.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(it -> it.unreadable() == null);
        if (!update.isPreview() && (hasUsableLine || !isFirst)) {
            if (!isAdded) {
                files.deleteOf(day);
            }
            files.add(day, fingerprint, isAdded);
        }
        // A first file leaves alone what another one, which runs at the same time, adds.
        return isFirst || isAdded
                ? beside(lines, day, isAdded ? fingerprint : "", List.of())
                : new IdentifiedFile(lines, day, _ -> true, earlierWines, Set.of());
    }

    /// Returns a file that leaves the other files of its day as they are.
    ///
    /// @param name the name of an added file; empty for the day's first
    private static IdentifiedFile beside(
            Map<ProductId, List<UpdateLine>> lines,
            SalesDay day,
            String name,
            List<ProductId> earlierWines) {
        var prefix = day.prefix() + name;
        var named =
                lines.entrySet().stream()
                        .collect(
                                toMap(
                                        Map.Entry::getKey,
                                        wine ->
                                                wine.getValue().stream()
                                                        .map(it -> day.inFile(name, it))
                                                        .toList()));
        return new IdentifiedFile(
                named,
                day,
                it -> it.equals(prefix) || it.startsWith(prefix + " "),
                earlierWines,
                Set.of());
    }

    /// Stays the same if the rows are sorted, or a spreadsheet saves the file again.
    private static String fingerprint(List<UpdateLine> lines) {
        var rows =
                lines.stream()
                        .map(it ->
                                String.join(
                                        "\t",
                                        it.wine().skuKey(),
                                        it.wine().barcodeKey(),
                                        String.valueOf(it.quantity()),
                                        Objects.toString(it.receiptKey(), ""),
                                        it.period() == null ? "" : it.period().minute()));
        return DigestUtils.md5DigestAsHex(rows.sorted().collect(joining("\n")).getBytes(UTF_8));
    }
}

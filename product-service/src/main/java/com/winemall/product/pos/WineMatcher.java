package com.winemall.product.pos;

import static java.util.stream.Collectors.groupingBy;

import com.winemall.contracts.ProductId;
import com.winemall.product.pos.StockUpdateResult.Outcome;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Finds the wine that a line means. It never chooses by the stock, because a line that is sent
/// again has to find the same wine.
final class WineMatcher {

    private final Map<ProductId, List<Candidate>> byId;
    private final Map<String, List<Candidate>> bySku;
    private final Map<String, List<Candidate>> byBarcode;

    WineMatcher(List<Candidate> wines) {
        byId = wines.stream().collect(groupingBy(Candidate::id));
        bySku =
                wines.stream()
                        .filter(it -> !it.sku().isEmpty())
                        .collect(groupingBy(it -> it.number().skuKey()));
        byBarcode =
                wines.stream()
                        .filter(it -> !it.barcode().isEmpty())
                        .collect(groupingBy(it -> it.number().barcodeKey()));
    }

    List<Candidate> all() {
        return byId.values().stream().flatMap(List::stream).toList();
    }

    Match find(WineNumber number, UpdateKind kind) {
        if (number.id() != null) {
            return only(byId.getOrDefault(number.id(), List.of()));
        }
        var withSku = bySku.get(number.skuKey());
        if (withSku != null && !number.sku().isEmpty()) {
            return only(preferring(withSku, it -> it.sku().equals(number.sku())));
        }
        return findByBarcode(number, kind);
    }

    private Match findByBarcode(WineNumber number, UpdateKind kind) {
        // A wine with another SKU than the line's is probably another vintage.
        var sharing = byBarcode.getOrDefault(number.barcodeKey(), List.of());
        var all =
                sharing.stream()
                        .filter(it -> number.sku().isEmpty() || it.sku().isEmpty())
                        .toList();
        if (all.isEmpty() || number.barcode().isEmpty()) {
            return new Match.None(Outcome.UNKNOWN);
        }
        var current = preferring(all, it -> !it.archived());
        // Cases are often listed with the barcode of their bottles, even if no single bottle is.
        boolean isOfBottle =
                number.hasBarcodeOfBottle()
                        || sharing.stream().anyMatch(it -> it.packSize() == 1)
                        || current.stream()
                                .anyMatch(it -> it.packSize() > 1 && !it.barcodeOnCase());
        if (number.hasBarcodeOfCase() || !isOfBottle) {
            return only(current);
        }
        // A scanner has read one bottle, but a count may or may not include the bottles in cases.
        var bottles = current.stream().filter(it -> it.packSize() == 1).toList();
        return bottles.isEmpty()
                ? new Match.None(Outcome.AMBIGUOUS)
                : only(kind == UpdateKind.COUNT ? current : bottles);
    }

    private static List<Candidate> preferring(List<Candidate> wines, Predicate<Candidate> test) {
        var preferred = wines.stream().filter(test).toList();
        return preferred.isEmpty() ? wines : preferred;
    }

    private static Match only(List<Candidate> wines) {
        return wines.size() == 1
                ? new Match.One(wines.getFirst())
                : new Match.None(wines.isEmpty() ? Outcome.UNKNOWN : Outcome.AMBIGUOUS);
    }

    record Candidate(
            ProductId id,
            String sku,
            String barcode,
            boolean barcodeOnCase,
            int packSize,
            boolean archived,
            String title) {

        WineNumber number() {
            return new WineNumber(id, sku, barcode);
        }
    }

    sealed interface Match {

        record One(Candidate wine) implements Match {}

        record None(Outcome outcome) implements Match {}
    }
}

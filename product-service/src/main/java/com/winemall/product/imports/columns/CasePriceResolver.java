package com.winemall.product.imports.columns;

import static com.winemall.product.imports.columns.BottlingColumns.PACK;
import static com.winemall.product.imports.columns.BottlingColumns.SIZE;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.text.PricePer;
import com.winemall.product.imports.text.WrittenName;
import com.winemall.spreadsheets.MappedFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds out whether a row's price is for a bottle or for a case, and asks the merchant where the
/// list does not say so. A wine is stored as a case only if its price is that of the case.
final class CasePriceResolver {

    static final List<Integer> USUAL_PACKS = List.of(1, 2, 3, 4, 6, 8, 12, 18, 24, 48);

    /// The answer that each price is for a case, even if its row names none.
    private static final String ALWAYS_CASE = "ALWAYS_CASE";

    private final Question pricePer;
    private final Question caseSize;
    private final boolean asksAboutPrices;

    CasePriceResolver(MappedFile file, ImportMode mode) {
        this.asksAboutPrices = PriceColumn.isAskedAbout(file, mode);
        var answers =
                asksAboutPrices
                        ? List.of("BOTTLE", "CASE", ALWAYS_CASE)
                        : List.of("BOTTLE", "CASE");
        this.pricePer =
                Question.Kind.PRICE_PER.about(
                        PACK,
                        file.title("price"),
                        ReadingOption.all(answers),
                        asksAboutPrices ? null : presumedPricePer(file, mode));
        this.caseSize =
                Question.Kind.CASE_SIZE.about(
                        PACK,
                        file.title("price"),
                        ReadingOption.all(USUAL_PACKS.subList(1, USUAL_PACKS.size())),
                        null);
    }

    /// This is for the import modes that do not always ask. A case in the name or the size is what
    /// is sold. A column of cases may only say how the supplier ships.
    private static @Nullable PricePer presumedPricePer(MappedFile file, ImportMode mode) {
        if (mode != ImportMode.ROW_BY_ROW || !file.has("price") || file.title(PACK).equals(PACK)) {
            return PricePer.CASE;
        }
        var titled = PricePer.namedIn(file.title("price"));
        if (titled.size() == 1) {
            return titled.getFirst();
        }
        boolean areNamed =
                file.rows().stream()
                        .filter(row -> !Set.of("", "1").contains(row.get(PACK)))
                        .allMatch(row ->
                                Stream.of("name", SIZE)
                                        .anyMatch(it ->
                                                !WrittenName.of(row.get(it)).packs().isEmpty()));
        return areNamed ? PricePer.CASE : null;
    }

    /// @param named the bottles in a case, if the row states them
    /// @param isSoldAsCase whether its name or a variant names a case
    void putPack(WrittenRow row, Optional<Integer> named, boolean isSoldAsCase) {
        var per = PricePer.statedIn(row.text("price")).map(PricePer::name);
        if (per.isEmpty() && (asksAboutPrices || named.orElse(1) > 1)) {
            per = row.ask(pricePer);
            if (per.isEmpty()) {
                return;
            }
        }
        var answer = per.orElse(PricePer.CASE.name());
        if (answer.equals(PricePer.BOTTLE.name())) {
            // A row without a pack would also match a case, and give it the price of one bottle.
            if (named.isPresent() || row.isGuided()) {
                row.put(PACK, 1);
            }
            if (named.orElse(1) > 1 && isSoldAsCase) {
                row.warnOfContradiction(PACK);
            }
            return;
        }
        var bottles =
                answer.equals(ALWAYS_CASE) && named.isEmpty() && !row.hasError(PACK)
                        ? row.ask(caseSize).map(Integer::valueOf)
                        : named;
        bottles.ifPresent(it -> {
            row.put(PACK, it);
            row.warnIf(it != 0 && !USUAL_PACKS.contains(it), PACK);
        });
    }
}

package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.Facts;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.product.imports.text.Places;
import com.winemall.product.imports.text.WordParser;
import com.winemall.product.wine.Barcode;
import com.winemall.product.wine.Fact;
import com.winemall.product.wine.Translations;
import com.winemall.settings.wine.Gtin;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.starter.web.ProblemException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the names, the origin, the SKU, the barcode and the other texts of a list, which raise no
/// questions.
final class TextColumns {

    private static final List<String> DESCRIPTIONS =
            Stream.of("description", "tastingNote")
                    .flatMap(field -> Translations.namesOf(field).stream())
                    .toList();
    private static final List<String> NAMES = Translations.namesOf("name");

    /// Cafe24 has codes of its own in place of the producer and the country.
    private static final String INTERNAL_CODE = "it is an internal code of another application";

    private final MappedFile file;
    private final WordParser words = new WordParser();

    /// The SKUs that the list gives to different wines. Such a cell is a note like `new`, or a
    /// mistake, so it identifies none of them. Vintages and sizes of one wine may share an SKU.
    private final Set<String> sharedSkus = new HashSet<>();

    /// The label of each field in [WineListLayout#FACTS] that has a column.
    private final Map<String, String> factLabels = new LinkedHashMap<>();

    TextColumns(MappedFile file) {
        this.file = file;
        WineListLayout.FACTS.stream()
                .filter(file::has)
                .forEach(it -> factLabels.put(it, oneLine(file.title(it).replace(':', ' '))));
        if (factLabels.containsValue("")) {
            throw ProblemException.invalid(
                    "columns", "must take a fact only from a column whose header can be its label");
        }
        Map<String, MappedFile.Row> firstRows = new HashMap<>();
        for (var row : file.rows()) {
            var first =
                    row.get("sku").isEmpty() ? null : firstRows.putIfAbsent(row.get("sku"), row);
            if (first != null
                    && (KnownWines.isOtherWine(identity(first), identity(row))
                            || !Places.agree(first.get("appellation"), row.get("appellation")))) {
                sharedSkus.add(row.get("sku"));
            }
        }
    }

    private static Map<String, String> identity(MappedFile.Row row) {
        return Stream.of("name", "producer", "type").collect(Collectors.toMap(it -> it, row::get));
    }

    void read(WrittenRow row) {
        readNames(row);
        readLists(row);
        readCountry(row);
        readBarcode(row);
        readFacts(row);
        if (row.isGuided() && sharedSkus.contains(row.text("sku"))) {
            ignore(row, "sku", "the file gives it to different wines");
        }
        DESCRIPTIONS.stream()
                .filter(file::has)
                .forEach(field -> row.put(field, WordParser.withoutMarkup(row.cell(field))));
    }

    private void readFacts(WrittenRow row) {
        var facts =
                factLabels.entrySet().stream()
                        .map(it -> new Fact(it.getValue(), oneLine(row.text(it.getKey()))))
                        .filter(it -> !it.value().isEmpty())
                        .toList();
        row.putIfAny(Facts.ADDED, Facts.cell(facts));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    private void readNames(WrittenRow row) {
        if (!row.cell("name").contains(row.text("restOfName"))) {
            row.put("name", (row.cell("name") + " " + row.text("restOfName")).strip());
        }
        if (WordParser.isInternalCode(row.cell("producer"))) {
            ignore(row, "producer", INTERNAL_CODE);
        }
        if (!row.cell("producer").isEmpty()) {
            row.put("producer", (row.text("producerTitle") + " " + row.cell("producer")).strip());
        } else if (!row.text("producerTitle").isEmpty()) {
            ignore(row, "producerTitle", "the row has no producer");
        }
        if (row.mayComplete() && row.cell("name").isEmpty() && file.has("name")) {
            // Cafe24 may lack the English name, and Liv-ex has no name for the main wine of an
            // estate.
            var translated = NAMES.stream().map(row::cell).filter(it -> !it.isEmpty()).findFirst();
            row.putIfAny(
                    "name",
                    translated.orElse(row.cell("lwin").isEmpty() ? "" : row.cell("producer")));
        }
    }

    private void readLists(WrittenRow row) {
        row.putIfAny(
                "region",
                Stream.of("region", "subregion", "appellation")
                        .map(row::text)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", ")));
        var grapes =
                Stream.of("grapes", "grapes2", "grapes3", "grapes4", "grapes5")
                        .map(row::take)
                        .collect(Collectors.joining(";"));
        row.putIfAny("grapes", String.join("; ", words.grapes(grapes)));
        var shares = WordParser.shares(grapes);
        if (!shares.isEmpty()) {
            row.remark(
                    "grapes",
                    Code.IGNORED,
                    String.join(", ", shares),
                    "are imported without their shares");
        }
        row.putIfAny("pairings", String.join("; ", WordParser.list(row.take("pairings"))));
    }

    private void readCountry(WrittenRow row) {
        var country = row.cell("country");
        if (!country.chars().allMatch(Character::isDigit)) {
            words.country(country)
                    .ifPresentOrElse(
                            found -> row.put("country", found),
                            () ->
                                    row.remark(
                                            "country",
                                            Code.UNKNOWN_COUNTRY,
                                            "is not a known country, and is not translated"));
            return;
        }
        if (!country.isEmpty()) {
            ignore(row, "country", INTERNAL_CODE);
        }
        WordParser.countryAmong(row.text("tags"))
                .ifPresentOrElse(found -> row.put("country", found), () -> inferCountry(row));
    }

    private static void inferCountry(WrittenRow row) {
        Stream.of("region", "subregion", "appellation", "type", "category", "style", "tags")
                .map(row::text)
                .filter(it -> !it.isEmpty())
                .flatMap(it -> WordParser.countryAmong(it).or(() -> Places.countryIn(it)).stream())
                .findFirst()
                .ifPresent(it -> row.infer("country", it));
    }

    private static void ignore(WrittenRow row, String field, String reason) {
        row.remark(field, Code.IGNORED, row.take(field), "is left out, because " + reason);
    }

    /// A barcode that cannot be read does not keep the wine out, because it can be scanned in
    /// later.
    private static void readBarcode(WrittenRow row) {
        var text = row.take("barcode");
        var barcode = Barcode.read(text);
        if (barcode.isPresent()) {
            row.put("barcode", barcode.get());
            if (!Gtin.isValid(barcode.get())) {
                row.remark("barcode", Code.CHECK_DIGIT, Barcode.WRONG_CHECK_DIGIT);
            }
        } else if (!text.isEmpty()) {
            row.remark("barcode", Code.IGNORED, "is left out, because it " + Barcode.RULE);
        }
    }
}

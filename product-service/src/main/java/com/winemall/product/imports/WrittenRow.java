package com.winemall.product.imports;

import com.winemall.product.catalogue.Barcode;
import com.winemall.product.catalogue.Translations;
import com.winemall.product.imports.ImportRemark.Code;
import com.winemall.product.imports.WrittenPrices.Reading;
import com.winemall.spreadsheets.MappedFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts one row of a [WineList] from what people write to the form of the shop's own file. It
/// reads all cells, so that all faults of the row are named at once.
final class WrittenRow {

    private static final List<String> DESCRIPTIONS =
            Stream.of("description", "tastingNote")
                    .flatMap(field -> Translations.namesOf(field).stream())
                    .toList();
    private static final List<String> NAMES = Translations.namesOf("name");
    private static final List<String> VARIANTS = List.of("variant", "variant2");

    private static final double USUAL_ALCOHOL_MIN = 4;
    private static final double USUAL_ALCOHOL_MAX = 23;
    private static final int USUAL_ML_MIN = 100;
    private static final int USUAL_ML_MAX = 6_000;
    private static final int USUAL_VINTAGE_MIN = 1900;

    private final WineList list;
    private final MappedFile.Row row;
    private final UnaryOperator<String> written;
    private final Map<String, String> cells = new HashMap<>();
    private final List<ImportRemark> remarks = new ArrayList<>();

    /// @param written returns the text of a field
    WrittenRow(WineList list, MappedFile.Row row, UnaryOperator<String> written) {
        this.list = list;
        this.row = row;
        this.written = written;
    }

    SheetRow read() {
        ProductSheet.COLUMNS.stream()
                .filter(list.file()::has)
                .forEach(column -> cells.put(column, text(column)));
        putIfAny(ProductSheet.ID, row.get(WineListLayout.SHOP_ID).toLowerCase(Locale.ROOT));
        readNames();
        readType();
        readCountry();
        readLists();
        Stream.of("nonVintage", "advertised", ProductSheet.FOR_SALE)
                .forEach(field -> convert(field, WrittenWords::yesOrNo, "must be true or false"));
        Stream.of("packSize", ProductSheet.INITIAL_STOCK, "reorderPoint", "reorderQuantity")
                .forEach(field ->
                        convert(
                                field,
                                WrittenNumbers::count,
                                "must be a whole number, such as 12"));
        readVintage();
        readSize();
        readAlcohol();
        readPrice();
        checkStock();
        readBarcode();
        DESCRIPTIONS.forEach(field ->
                cells.computeIfPresent(field, (_, text) -> WrittenWords.withoutMarkup(text)));
        checkDamage();
        return new SheetRow(row.number(), cells, remarks, written);
    }

    private void readNames() {
        if (WrittenWords.isInternalCode(cell("producer"))) {
            cells.put("producer", "");
        }
        if (!cell("producer").isEmpty()) {
            cells.put("producer", (text("producerTitle") + " " + cell("producer")).strip());
        }
        if (!mayComplete()) {
            return;
        }
        if (cell("name").isEmpty() && list.file().has("name")) {
            // Cafe24 may lack the English name, and Liv-ex has no name for the main wine of an
            // estate.
            var translated = NAMES.stream().map(this::cell).filter(it -> !it.isEmpty()).findFirst();
            putIfAny("name", translated.orElse(cell("lwin").isEmpty() ? "" : cell("producer")));
        }
        var name = WrittenName.of(cell("name"));
        var variants = VARIANTS.stream().map(this::text).toList();
        fill(
                "vintage",
                variants.stream()
                        .filter(it -> WrittenNumbers.vintage(it).isPresent())
                        .findFirst()
                        .orElse(name.vintage()));
        fill(
                "bottleMl",
                variants.stream()
                        .filter(WrittenRow::isSizeOfVariant)
                        .findFirst()
                        .orElse(name.size()));
        for (var field : NAMES) {
            cells.computeIfPresent(field, (_, text) -> shortened(text, WrittenName.of(text)));
        }
    }

    /// A bare number may as well be a year or a number of bottles.
    private static boolean isSizeOfVariant(String variant) {
        return variant.chars().anyMatch(Character::isLetter)
                && WrittenNumbers.size(variant, "").isPresent();
    }

    /// Removes the year and the size from a name, unless they contradict the row's own cells.
    private String shortened(String text, WrittenName name) {
        boolean isSameYear =
                name.vintage().isEmpty()
                        || WrittenNumbers.vintage(cell("vintage"))
                                .equals(Optional.of(name.vintage()));
        boolean isSameSize =
                name.size().isEmpty()
                        || WrittenNumbers.size(name.size(), "")
                                .equals(
                                        WrittenNumbers.size(
                                                cell("bottleMl"), list.file().title("bottleMl")));
        return isSameYear && isSameSize ? name.name() : text;
    }

    /// The type must name a wine before the colour and the style count, because a white rum has a
    /// colour, too.
    private void readType() {
        var type = cell("type");
        boolean mayBeWine = type.isEmpty() || list.words().namesWine(type);
        var found =
                list.words()
                        .type(String.join(" ", type, text("colour"), text("style")))
                        .or(() -> list.words().type(type))
                        .or(() -> list.words().type(text("tags")));
        if (mayBeWine && found.isPresent()) {
            cells.put("type", found.get().name());
        } else if (mayBeWine) {
            cells.replace("type", "");
        } else {
            refuse(
                    "type",
                    "must be red, white, rosé, sparkling, dessert or fortified, in English or Korean");
        }
    }

    /// Cafe24 has a number of its own in place of the country.
    private void readCountry() {
        var country = cell("country");
        if (country.chars().allMatch(Character::isDigit)) {
            cells.replace("country", "");
            WrittenWords.countryAmong(text("tags")).ifPresent(found -> cells.put("country", found));
        } else {
            list.words()
                    .country(country)
                    .ifPresentOrElse(
                            found -> cells.put("country", found),
                            () ->
                                    remark(
                                            "country",
                                            Code.UNKNOWN_COUNTRY,
                                            "is not a known country, and is not translated"));
        }
    }

    private void readLists() {
        putIfAny(
                "region",
                Stream.of("region", "subregion", "appellation")
                        .map(this::text)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", ")));
        var grapes =
                Stream.of("grapes", "grapes2", "grapes3", "grapes4", "grapes5")
                        .map(this::text)
                        .collect(Collectors.joining(";"));
        cells.replace("grapes", "");
        putIfAny("grapes", String.join("; ", list.words().grapes(grapes)));
        cells.computeIfPresent("pairings", (_, text) -> String.join("; ", WrittenWords.list(text)));
    }

    private void readVintage() {
        convert("vintage", WrittenNumbers::vintage, "must be a year of four digits, or NV");
        var vintage = cell("vintage");
        if (vintage.equals(WrittenNumbers.NON_VINTAGE)) {
            cells.put("vintage", "");
            cells.put("nonVintage", "true");
        } else if (!vintage.isEmpty()) {
            int year = Integer.parseInt(vintage);
            warnIf(year < USUAL_VINTAGE_MIN || year > list.thisYear(), "vintage");
        }
    }

    private void readSize() {
        if (cell("bottleMl").isEmpty()) {
            return;
        }
        var size =
                WrittenNumbers.size(cell("bottleMl"), list.file().title("bottleMl")).orElse(null);
        if (size == null) {
            refuse("bottleMl", "must be a size such as 750, 750ml, 75cl, 1.5L or 6x75cl");
        } else if (size.millilitres() == 0) {
            cells.put("bottleMl", "");
        } else {
            cells.put("bottleMl", String.valueOf(size.millilitres()));
            if (size.pack() != null && cell("packSize").isEmpty()) {
                cells.put("packSize", size.pack().toString());
            }
            warnIf(
                    size.millilitres() < USUAL_ML_MIN || size.millilitres() > USUAL_ML_MAX,
                    "bottleMl");
        }
    }

    private void readAlcohol() {
        convert(
                "abv",
                WrittenNumbers::alcohol,
                "must be a percentage such as 12.5, 12,5% or 13~14");
        if (!cell("abv").isEmpty()) {
            double percent = Double.parseDouble(cell("abv"));
            warnIf(percent < USUAL_ALCOHOL_MIN || percent > USUAL_ALCOHOL_MAX, "abv");
        }
    }

    private void readPrice() {
        if (cell("price").isEmpty()) {
            return;
        }
        switch (list.prices().read(cell("price"))) {
            case Reading.Amount(long minor, boolean isUnlikely) -> {
                if (minor > 0) {
                    cells.put("price", String.valueOf(minor));
                    warnIf(isUnlikely, "price");
                } else if (list.options().price() == null) {
                    cells.remove("price");
                    remark("price", Code.MISSING, "must be more than 0");
                } else {
                    cells.remove("price");
                }
            }
            case Reading.OtherCurrency _ -> {
                cells.remove("price");
                remark(
                        "price",
                        Code.OTHER_CURRENCY,
                        "must be in the shop's currency, unless a priceFactor converts it");
            }
            case Reading.Unreadable _ -> refuse("price", list.prices().rule());
        }
    }

    /// Shopify counts below zero when it has sold more than it had.
    private void checkStock() {
        var stock = ProductSheet.INITIAL_STOCK;
        if (cell(stock).startsWith("-") && list.mode() == ImportMode.ROW_BY_ROW) {
            cells.put(stock, "0");
            remark(stock, Code.IGNORED, "is negative, so the wine starts without stock");
        } else if (!Set.of("", "1").contains(cell("packSize"))
                && WrittenNumbers.countsBottles(text(stock))) {
            refuse(stock, "must count cases, because the wine is sold in cases");
        }
    }

    /// A barcode that cannot be read does not keep the wine out, because it can be scanned in
    /// later.
    private void readBarcode() {
        if (cell("barcode").isEmpty()) {
            return;
        }
        var barcode = Barcode.read(cell("barcode"));
        if (barcode.isPresent()) {
            cells.put("barcode", barcode.get());
            warnIf(!Barcode.hasCheckDigit(barcode.get()), "barcode");
        } else {
            cells.remove("barcode");
            remark("barcode", Code.IGNORED, "is left out, because it " + Barcode.RULE);
        }
    }

    private void checkDamage() {
        row.fieldsWithLostLetters()
                .forEach(field ->
                        remark(
                                field,
                                Code.LOST_LETTERS,
                                "has letters that were lost when the file was saved"));
        if (list.hasExtraCells(row.number())) {
            var code = list.mode() == ImportMode.ALL_OR_NOTHING ? Code.INVALID : Code.EXTRA_CELLS;
            remarks.add(
                    ImportRemark.of("row", code, "", "has more cells than the file has columns"));
        }
    }

    /// A row with an id is from the shop's own file, in which an empty cell is meant to be empty.
    private boolean mayComplete() {
        return list.mode() == ImportMode.ROW_BY_ROW && cell(ProductSheet.ID).isEmpty();
    }

    /// Gives a value to a field for which the file has no column.
    private void fill(String field, String value) {
        if (!list.file().has(field)) {
            putIfAny(field, value);
        }
    }

    private void convert(String field, Function<String, Optional<?>> reader, String rule) {
        if (!cell(field).isEmpty()) {
            reader.apply(cell(field))
                    .ifPresentOrElse(
                            value -> cells.put(field, value.toString()), () -> refuse(field, rule));
        }
    }

    private void refuse(String field, String rule) {
        cells.remove(field);
        remark(field, Code.INVALID, rule);
    }

    private void warnIf(boolean isUnlikely, String field) {
        if (isUnlikely) {
            remark(field, Code.UNLIKELY, "is possible, but unlikely");
        }
    }

    private void remark(String field, Code code, String message) {
        remarks.add(
                ImportRemark.of(
                        field,
                        code,
                        written.apply(field).isEmpty() ? cell(field) : written.apply(field),
                        message));
    }

    private void putIfAny(String field, String value) {
        if (!value.isEmpty()) {
            cells.put(field, value);
        }
    }

    private String cell(String field) {
        return cells.getOrDefault(field, "");
    }

    private String text(String field) {
        var text = written.apply(field);
        return text.isEmpty() || WrittenWords.isPlaceholder(text) ? "" : text;
    }
}

package com.winemall.product.imports.columns;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.imports.text.PricePer;
import com.winemall.product.imports.text.Shelf;
import com.winemall.product.imports.text.SizeUnit;
import com.winemall.product.imports.text.WrittenName;
import com.winemall.product.wine.Bottling;
import com.winemall.product.wine.Translations;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DecimalMark;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the vintage, the size and the bottles in a case. Each may stand in a variant, in its own
/// column or in the name. The first of these counts, and one that says otherwise gives a warning. A
/// size may also stand in a [Shelf].
final class BottlingColumns {

    static final List<String> VARIANTS = List.of("variant", "variant2", "variant3");

    /// Shopify and Square give these names to the only variant of a product.
    private static final Set<String> PLAIN_VARIANTS = Set.of("defaulttitle", "regular");

    private static final String VINTAGE = "vintage";
    static final String SIZE = "bottleMl";
    static final String PACK = "packSize";

    /// The fields that sort wines into groups, which may be those of a size.
    private static final List<String> SHELVES =
            List.of("type", "category", "style", "tags", HeadingReader.SIZE);

    private static final List<String> NAMES = Translations.namesOf("name");
    private static final Predicate<String> IS_NUMBER =
            Pattern.compile("\\d{1,5}(?:[.,]\\d{1,17})?|[.,]\\d{1,3}").asMatchPredicate();
    private static final Predicate<String> IS_ZERO =
            Pattern.compile("0+(?:[.,]0+)?").asMatchPredicate();
    private static final Predicate<String> IS_WORD_OR_YEARS =
            Pattern.compile("^\\D+$|(?:19|20)\\d\\d(?!\\d)").asPredicate();
    private static final List<Integer> OFFERED_SIZES =
            List.of(
                    187, 200, 250, 375, 500, 620, 750, 1000, 1500, 2250, 3000, 4500, 5000, 6000,
                    9000, 12_000, 15_000, 18_000);

    /// These words are a size only if they are all that the cell has.
    private static final Map<String, Integer> SIZE_CELLS =
            Map.of("half", 375, "demi", 375, "하프", 375, "standard", 750);

    private static final int USUAL_ML_MIN = 180;

    /// Some lists give the volume of the whole case as its size.
    private static final int CASE_OF_SIX_ML = 4_500;

    private static final int USUAL_VINTAGE_MIN = 1900;

    /// An earlier year in a name is often that in which the house was founded.
    private static final int NAMED_VINTAGE_MIN = 1990;

    private final MappedFile file;
    private final int thisYear;
    private final Map<String, WrittenName> cellsRead = new HashMap<>();
    private final Map<String, Shelf> shelvesRead = new HashMap<>();
    private final Question unit;
    private final CasePriceResolver cases;
    private final Map<List<String>, Set<String>> pricesOfNamesakes = new HashMap<>();

    BottlingColumns(MappedFile file, ImportMode mode, int thisYear) {
        this.file = file;
        this.thisYear = thisYear;
        this.unit = unit();
        this.cases = new CasePriceResolver(file, mode);
        for (var row : file.has(SIZE) ? List.<MappedFile.Row>of() : file.rows()) {
            pricesOfNamesakes
                    .computeIfAbsent(identity(row::get), _ -> new HashSet<>())
                    .add(row.get("price"));
        }
    }

    /// The title and the numbers may each show the unit. If they disagree, the merchant decides.
    private Question unit() {
        var title = file.title(SIZE);
        var numbers =
                WineList.values(file, SIZE).stream()
                        .filter(IS_NUMBER.and(IS_ZERO.negate()))
                        .toList();
        var titled =
                Stream.of(title.split("\\P{L}+|(?<=\\p{Ll}{2})(?=\\p{Lu})"))
                        .flatMap(it -> SizeUnit.named(it).stream())
                        .filter(it ->
                                numbers.stream()
                                        .map(it::millilitres)
                                        .anyMatch(SizeUnit::isPossible))
                        .findFirst();
        var units =
                Stream.concat(titled.stream(), SizeUnit.inferredFrom(numbers).stream())
                        .distinct()
                        .toList();
        boolean isCertain = units.size() == 1 || (titled.isPresent() && title.equals(SIZE));
        var options =
                ReadingOption.all(
                        List.of(SizeUnit.values()),
                        it ->
                                numbers.stream()
                                        .distinct()
                                        .map(it::millilitres)
                                        .map(BigDecimal::new));
        return Question.Kind.UNIT
                .about(SIZE, title, options, isCertain ? units.getFirst() : null)
                .provenByValues();
    }

    void read(WrittenRow row) {
        var stated = new Stated();
        var name = WrittenName.of(row.mayComplete() ? row.cell("name") : "");
        if (row.mayComplete()) {
            VARIANTS.forEach(field -> readVariant(row, row.text(field), stated));
            stated.isSoldAsCase = !stated.packs.isEmpty() || !name.packs().isEmpty();
        }
        readVintage(row, stated);
        readSize(row, stated);
        readPack(row, stated);
        readName(row, name, stated);
        first(row, VINTAGE, stated.vintages).ifPresent(it -> putVintage(row, it));
        first(row, SIZE, stated.sizes).ifPresent(it -> putSize(row, it));
        cases.putPack(row, first(row, PACK, stated.packs), stated.isSoldAsCase);
        // A wine that a list without sizes has at several prices probably comes in several sizes.
        if (stated.sizes.isEmpty()
                && (file.has(SIZE)
                        || pricesOfNamesakes.getOrDefault(identity(row::text), Set.of()).size()
                                > 1)) {
            row.infer(SIZE, Bottling.BOTTLE_ML_DEFAULT);
        }
        if (row.mayComplete()) {
            for (var field : NAMES) {
                var parts = field.equals("name") ? name : cell(row.cell(field));
                if (stated.agreesWith(parts)) {
                    row.putIfAny(field, parts.name());
                }
            }
        }
    }

    private static List<String> identity(UnaryOperator<String> cell) {
        return Stream.of(
                        "name",
                        "restOfName",
                        "producer",
                        "appellation",
                        "type",
                        VINTAGE,
                        PACK,
                        "variant")
                .map(cell)
                .toList();
    }

    private void readVariant(WrittenRow row, String text, Stated stated) {
        if (text.isEmpty()
                || PLAIN_VARIANTS.contains(NumberParser.plain(text))
                || TypeWords.of(text).isType()) {
            return;
        }
        var parts = cell(text);
        stated.add(parts);
        if (parts.packs().isEmpty()
                && (parts.unclearCase().isPresent() || text.matches("[12]?\\d"))) {
            ask(row, PACK, text).ifPresent(stated.packs::add);
        } else if (parts.millilitres().isEmpty() && !parts.isUnderstood()) {
            ask(row, SIZE, text).ifPresent(stated.sizes::add);
        }
    }

    private void readVintage(WrittenRow row, Stated stated) {
        var text = row.take(VINTAGE);
        if (text.isEmpty()) {
            return;
        }
        var vintage = NumberParser.vintage(text);
        if (vintage.isPresent()) {
            vintage.filter(it -> !it.isEmpty()).ifPresent(stated.vintages::add);
        } else if (IS_WORD_OR_YEARS.test(text)) {
            var meanings =
                    Stream.concat(
                                    Stream.of(text.split("\\D+"))
                                            .filter(it -> it.length() == 4)
                                            .distinct()
                                            .limit(5),
                                    Stream.of(NumberParser.NON_VINTAGE))
                            .toList();
            row.ask(Question.aboutWord(VINTAGE, VINTAGE, text, meanings, null))
                    .ifPresent(stated.vintages::add);
        } else {
            row.reject(VINTAGE, "must be a year of four digits, or NV");
        }
    }

    private void readSize(WrittenRow row, Stated stated) {
        var text = row.take(SIZE);
        if (text.isEmpty()) {
            // A column of units may have the whole size, such as `1,5 l`.
            stated.sizes.addAll(cell(row.text("sizeUnit")).millilitres());
        }
        if (text.isEmpty() || IS_ZERO.test(text)) {
            return;
        }
        if (!IS_NUMBER.test(text)) {
            readSizeWithWords(row, text, stated);
        } else if (!row.text("sizeUnit").isEmpty()) {
            readSizeWithWords(row, text + " " + row.text("sizeUnit"), stated);
        } else {
            row.ask(unit).ifPresent(it -> stated.sizes.add(SizeUnit.valueOf(it).millilitres(text)));
        }
    }

    private void readSizeWithWords(WrittenRow row, String text, Stated stated) {
        var parts = cell(text);
        stated.packs.addAll(parts.packs());
        boolean hasOtherNumber = parts.remainder().chars().anyMatch(Character::isDigit);
        if (parts.millilitres().size() == 1 && !hasOtherNumber) {
            stated.sizes.addAll(parts.millilitres());
        } else if (parts.isUnderstood() && parts.size().isEmpty()) {
            // The word for a bottle alone gives way to a size in the name.
            stated.isPlainBottle = true;
        } else if (!parts.isUnderstood() || parts.millilitres().size() > 1) {
            ask(row, SIZE, text).ifPresent(stated.sizes::add);
        }
        // A further number beside a size, as in `2-375ml`, may count the bottles.
        boolean mayBeCase =
                parts.size().isEmpty()
                        ? parts.unclearCase().isPresent()
                        : row.isGuided() && parts.packs().isEmpty() && hasOtherNumber;
        if (mayBeCase && row.text(PACK).isEmpty()) {
            ask(row, PACK, text).ifPresent(stated.packs::add);
        }
    }

    private void readPack(WrittenRow row, Stated stated) {
        var text = row.take(PACK);
        if (text.isEmpty()) {
            return;
        }
        var count = NumberParser.count(text.replace(',', '.'), DecimalMark.POINT);
        if (count.isPresent()) {
            stated.packs.add(count.get().intValue());
        } else if (cell(text).isUnderstood()) {
            stated.add(cell(text));
        } else {
            ask(row, PACK, text).ifPresent(stated.packs::add);
        }
    }

    /// An unclear word in a name matters only if nothing else states the value.
    private void readName(WrittenRow row, WrittenName name, Stated stated) {
        var year = name.vintage();
        if (stated.vintages.isEmpty() && year.isEmpty()) {
            name.unclearYear()
                    .ifPresent(it ->
                            row.remark(
                                    VINTAGE,
                                    Code.IGNORED,
                                    it,
                                    "stands in the name, and is not taken as the vintage"));
        } else if (stated.vintages.isEmpty()
                && year.length() == 4
                && (file.has(VINTAGE) || Integer.parseInt(year) < NAMED_VINTAGE_MIN)) {
            row.remark(VINTAGE, Code.INFERRED, year, "is taken from the name");
        }
        stated.add(name);
        if (row.isGuided() && name.unclearSize().isEmpty()) {
            SHELVES.forEach(field -> readShelf(row, field, stated));
        }
        if (stated.sizes.isEmpty() && stated.isPlainBottle && !row.hasError(SIZE)) {
            stated.sizes.add(Bottling.BOTTLE_ML_DEFAULT);
        }
        if (stated.sizes.isEmpty() && !row.hasError(SIZE)) {
            name.unclearSize().flatMap(it -> ask(row, SIZE, it)).ifPresent(stated.sizes::add);
        }
        if (stated.packs.isEmpty() && !row.hasError(PACK)) {
            name.unclearCase()
                    .or(() ->
                            PricePer.statedIn(row.text("price"))
                                    .filter(PricePer.CASE::equals)
                                    .map(_ -> row.text("name")))
                    // A plus may join the wines of a set.
                    .or(() ->
                            Optional.of(row.text("name"))
                                    .filter(it -> row.isGuided() && it.contains(" + ")))
                    .flatMap(it -> ask(row, PACK, it))
                    .ifPresent(stated.packs::add);
        }
    }

    /// Takes the size from a category, a tag or a heading if the row has stated none. An unusual
    /// one gives a warning, because variants share their categories, and a list does not show where
    /// a heading ends.
    private void readShelf(WrittenRow row, String field, Stated stated) {
        if (!stated.sizes.isEmpty() || row.hasError(SIZE)) {
            return;
        }
        var parts = Shelf.parts(row.text(field)).filter(it -> shelf(it).hasSize()).toList();
        if (parts.isEmpty()) {
            return;
        }
        var named = parts.size() == 1 ? shelf(parts.getFirst()).millilitres() : null;
        var sizes =
                Stream.concat(OFFERED_SIZES.stream(), Stream.ofNullable(named))
                        .distinct()
                        .sorted()
                        .toList();
        var text = String.join(", ", parts);
        row.ask(Question.aboutWord(SIZE, SIZE, text, sizes, Objects.toString(named, null)))
                .map(Integer::valueOf)
                .ifPresent(stated.sizes::add);
        stated.sizes.stream()
                .filter(it -> it != Bottling.BOTTLE_ML_DEFAULT)
                .forEach(it ->
                        row.remark(
                                SIZE,
                                Code.INFERRED,
                                it.toString(),
                                "is taken from a category, a tag or a heading"));
    }

    private void putVintage(WrittenRow row, String vintage) {
        if (vintage.equals(NumberParser.NON_VINTAGE)) {
            row.put(VINTAGE, "");
            row.put("nonVintage", true);
        } else {
            int year = Integer.parseInt(vintage);
            row.put(VINTAGE, year);
            row.warnIf(year < USUAL_VINTAGE_MIN || year > thisYear, VINTAGE);
        }
    }

    private static void putSize(WrittenRow row, int millilitres) {
        if (SizeUnit.isPossible(millilitres)) {
            row.put(SIZE, millilitres);
            row.warnIf(
                    millilitres < USUAL_ML_MIN
                            || !SizeUnit.USUAL_SIZES.contains(millilitres)
                            || millilitres == CASE_OF_SIX_ML,
                    SIZE);
        } else {
            row.reject(
                    SIZE,
                    "must be a size such as 750ml, 75cl or 6x75cl, or a number in the unit of the other rows");
        }
    }

    private static Optional<Integer> ask(WrittenRow row, String field, String word) {
        var standardSize =
                word.equals(row.text(SIZE)) ? SIZE_CELLS.get(NumberParser.plain(word)) : null;
        var offered = field.equals(SIZE) ? OFFERED_SIZES : CasePriceResolver.USUAL_PACKS;
        return standardSize != null
                ? Optional.of(standardSize)
                : row.ask(Question.aboutWord(field, field, word, offered, null))
                        .map(Integer::valueOf);
    }

    private static <T> Optional<T> first(WrittenRow row, String field, Set<T> values) {
        if (values.size() > 1) {
            row.warnOfContradiction(field);
        }
        return values.stream().findFirst();
    }

    private WrittenName cell(String text) {
        return cellsRead.computeIfAbsent(text, WrittenName::of);
    }

    private Shelf shelf(String text) {
        return shelvesRead.computeIfAbsent(text, Shelf::of);
    }

    /// The values that the cells of a row state, the most reliable first.
    private static final class Stated {

        private final Set<String> vintages = new LinkedHashSet<>();
        private final Set<Integer> sizes = new LinkedHashSet<>();
        private final Set<Integer> packs = new LinkedHashSet<>();
        private boolean isPlainBottle;

        /// Whether the name or a variant names a case, unlike a column that says how it is shipped.
        private boolean isSoldAsCase;

        void add(WrittenName parts) {
            if (!parts.vintage().isEmpty()) {
                vintages.add(parts.vintage());
            }
            sizes.addAll(parts.millilitres());
            packs.addAll(parts.packs());
        }

        boolean agreesWith(WrittenName parts) {
            return (parts.vintage().isEmpty() || vintages.equals(Set.of(parts.vintage())))
                    && agree(sizes, parts.millilitres())
                    && agree(packs, parts.packs());
        }

        private static boolean agree(Set<Integer> stated, List<Integer> named) {
            return named.isEmpty() || (stated.size() == 1 && stated.containsAll(named));
        }
    }
}

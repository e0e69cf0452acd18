package com.winemall.product.imports;

import com.winemall.product.catalogue.ProductField;
import com.winemall.product.vocabulary.TermList;
import com.winemall.settings.Gtin;
import com.winemall.spreadsheets.ColumnEvidence;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The fields that a list of wines can have, and the titles and values by which their columns are
/// recognised.
final class WineListLayout {

    /// The field for the column `id` of the shop's own file. It is recognised by its values and not
    /// by its title, because other lists have their own numbers under that title.
    static final String SHOP_ID = "shopId";

    private static final Map<String, List<String>> TITLE_WORDS = WordLists.read("title-words");
    private static final Set<String> ESSENTIAL =
            Set.of("name", "type", "country", "vintage", "bottleMl", "price");

    private static final Predicate<String> IS_NAME =
            Pattern.compile("(?s)(?!http)(?=.*\\p{L})[^<]*[^.!<]").asMatchPredicate();

    /// A longer cell is a description, and speaks for no other field.
    private static final int VALUE_LENGTH_MAX = 120;

    /// For programs, which see no preview in which they could notice a wrong guess. Their import
    /// has no job in the background, and so no photos.
    static final ImportLayout BY_TITLES =
            new ImportLayout(
                    "wines",
                    titles().entrySet().stream()
                            .filter(it -> !it.getKey().equals(PhotoColumn.FIELD))
                            .map(it -> field(it.getKey(), it.getValue()))
                            .toList(),
                    false);

    static final ImportLayout LAYOUT =
            new ImportLayout(
                    "wines",
                    titles().entrySet().stream()
                            .map(it -> withEvidence(field(it.getKey(), it.getValue())))
                            .toList(),
                    false);

    private WineListLayout() {}

    /// Returns the words of a line in `title-words.txt`.
    static Set<String> titleWords(String key) {
        return TITLE_WORDS.getOrDefault(key, List.of()).stream()
                .flatMap(it -> ColumnEvidence.words(it).stream())
                .collect(Collectors.toSet());
    }

    /// A field that `titles.txt` does not list is recognised by its own name.
    private static Map<String, List<String>> titles() {
        var titles = WordLists.read("titles");
        ProductField.ALL.forEach(field -> titles.putIfAbsent(field.name(), List.of()));
        return titles;
    }

    private static ImportField field(String name, List<String> titles) {
        var field = ImportField.optional(name, titles.toArray(String[]::new));
        return name.equals(SHOP_ID)
                ? field.recognisedBy(SheetRow.UUID_FORMAT.asMatchPredicate())
                : field;
    }

    private static ImportField withEvidence(ImportField field) {
        return switch (field.name()) {
            case "name" -> weighed(field, IS_NAME, IS_NAME.and(WineListLayout::isNameOfWine));
            case "producer", "subregion", "appellation" ->
                    weighed(field, it -> it.chars().anyMatch(Character::isLetter));
            case "type", "category", "colour", "style" ->
                    weighed(
                            field,
                            it -> TypeWords.of(it).isCategory(),
                            it -> TypeWords.of(it).isCertainCategory());
            case "country" ->
                    weighed(
                            field,
                            it -> new WrittenWords().country(it).isPresent(),
                            it -> WrittenWords.countryAmong(it).isPresent());
            case "region" ->
                    weighed(
                            field,
                            IS_NAME.or(Places::isPlace),
                            it -> !TermList.REGIONS.recognised(it).isEmpty());
            case "grapes" ->
                    weighed(
                            field,
                            it -> it.length() > 1,
                            it -> !TermList.GRAPES.recognised(it).isEmpty());
            case "vintage" ->
                    weighed(
                            field,
                            it -> WrittenNumbers.vintage(it).isPresent(),
                            it -> it.matches("20[0-2]\\d(?:\\.0)?|NV"));
            case "bottleMl" ->
                    weighed(field, BottlingColumns::isSize, BottlingColumns::isCertainSize);
            case "sizeUnit" -> weighed(field, it -> SizeUnit.named(it).isPresent());
            case "packSize" -> weighed(field, BottlingColumns::isPack);
            case "abv" ->
                    weighed(
                            field,
                            it ->
                                    WrittenNumbers.alcohol(it)
                                            .filter(percent -> percent.intValue() < 100)
                                            .isPresent());
            case "price" -> weighed(field, PriceColumn::isPrice, PriceColumn::isPriceWithCurrency);
            case "currency" ->
                    weighed(
                            field,
                            it -> it.length() <= 4 && !WrittenNumbers.isCount(it),
                            PriceColumn::isCurrency);
            case ProductSheet.INITIAL_STOCK -> weighed(field, WrittenNumbers::isCount);
            case "sku" -> weighed(field, _ -> true);
            case "barcode" ->
                    weighed(field, _ -> true, it -> it.matches("\\d{12,14}") && Gtin.isValid(it));
            case "status", "published" -> weighed(field, StatusColumns::isStatus);
            case ProductSheet.FOR_SALE -> weighed(field, StatusColumns::isYesOrNo);
            case ProductSheet.SCORES -> weighed(field, it -> Scores.ofCell(it).isPresent());
            default -> field;
        };
    }

    /// A name has words of its own beside a year, a grape, a place or a type.
    private static boolean isNameOfWine(String text) {
        var words = TypeWords.of(text);
        return text.split(" ", -1).length > 2
                && words.kinds().contains(Phrases.UNKNOWN)
                && (words.likely().isPresent()
                        || Places.countryIn(text).isPresent()
                        || !WrittenName.of(text).vintage().isEmpty());
    }

    /// For a field whose values alone could as well be those of another.
    private static ImportField weighed(ImportField field, Predicate<String> confirms) {
        return weighed(field, confirms, _ -> false);
    }

    private static ImportField weighed(
            ImportField field, Predicate<String> confirms, Predicate<String> proves) {
        Predicate<String> isShort = it -> it.length() <= VALUE_LENGTH_MAX;
        var misleading =
                titleWords(TypeColumns.SOURCES.contains(field.name()) ? "type" : field.name());
        return field.weighedBy(
                new ColumnEvidence(
                        isShort.and(confirms.or(WrittenWords::isPlaceholder)),
                        isShort.and(proves),
                        titleWords("NEUTRAL"),
                        misleading,
                        ESSENTIAL.contains(field.name()),
                        field.name().equals("price")));
    }
}

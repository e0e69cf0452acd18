package com.winemall.product.imports.sheet;

import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.imports.text.WrittenName;
import com.winemall.product.vocabulary.TermList;
import com.winemall.product.wine.Barcode;
import com.winemall.product.wine.Bottling;
import com.winemall.product.wine.Translations;
import com.winemall.product.wine.Wine;
import com.winemall.starter.search.SearchText;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The wines of the shop, and those that earlier rows of a list add, each as the cells of the
/// shop's own file. It finds the wine of a row without an id: by the merchant's SKU, else by its
/// barcode, else by its LWIN, else by name, producer, type and region. Except for the SKU, a match
/// also needs the same vintage, bottle size and pack size.
public final class KnownWines {

    private static final int LWIN_OF_THE_WINE = 7;
    private static final Pattern BLANKS = Pattern.compile("\\s");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d+$)");

    private final Map<List<String>, List<Map<String, String>>> byKey = new HashMap<>();
    private final Map<String, Map<String, String>> byId = new HashMap<>();

    /// A new wine is looked for and then added, and reading its name is the slowest part of both.
    private Map.Entry<String, WrittenName> lastName = Map.entry("", WrittenName.of(""));

    /// @param cells a wine's cells, including its ID
    public void add(Map<String, String> cells) {
        var wine = Map.copyOf(cells);
        byId.put(cell(wine, ProductSheet.ID), wine);
        keys(wine).forEach(key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(wine));
    }

    /// Records that an earlier row gives this SKU to a wine, so that no later row can have it.
    public void addSku(String sku, Map<String, String> wine) {
        byKey.putIfAbsent(List.of("sku", sku), new ArrayList<>(List.of(wine)));
    }

    public @Nullable Map<String, String> withId(String id) {
        return byId.get(id);
    }

    /// @param sku the SKU, as [#sku] returns it
    public List<Map<String, String>> withSku(String sku) {
        return byKey.getOrDefault(List.of("sku", sku), List.of());
    }

    /// @param mayChangeRegion whether the row may mean a wine of its name with another region. It
    ///   is tested only if no such wine has the row's region
    /// @return empty for a new wine; several if the shop has the wine more than once
    public List<Map<String, String>> find(
            Map<String, String> row, Predicate<Map<String, String>> mayChangeRegion) {
        var bySku = withSku(sku(row));
        if (!bySku.isEmpty()) {
            return bySku;
        }
        for (var key : keys(row)) {
            var found =
                    byKey.getOrDefault(key, List.of()).stream()
                            .filter(wine -> fits(key.getFirst(), wine, row))
                            .toList();
            if (key.getFirst().equals("name")) {
                var same =
                        found.stream()
                                .filter(wine -> TermList.isSameName(region(wine), region(row)))
                                .toList();
                return same.isEmpty() ? found.stream().filter(mayChangeRegion).toList() : same;
            } else if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    /// SKU, LWIN and type are compared where both sides have them. They tell wines of the same name
    /// apart, such as a red and a white Sancerre.
    private static boolean fits(
            String kindOfKey, Map<String, String> wine, Map<String, String> row) {
        return agree(sku(wine), sku(row))
                && agree(lwin(wine), lwin(row))
                && agree(cell(wine, "type"), cell(row, "type"))
                && (!kindOfKey.equals("barcode") || otherBottling(wine, row).isEmpty());
    }

    /// Returns what tells the row from the wine, such as `2020` or `2020-1500ml`. It is empty if
    /// they agree in vintage, bottle size and pack size as far as both give them.
    public static String otherBottling(Map<String, String> wine, Map<String, String> row) {
        return Stream.of(
                        agree(vintage(wine), vintage(row)) ? "" : vintage(row),
                        agree(bottleMl(wine), cell(row, "bottleMl"))
                                ? ""
                                : cell(row, "bottleMl") + "ml",
                        agree(packSize(wine), cell(row, "packSize"))
                                ? ""
                                : "x" + cell(row, "packSize"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("-"));
    }

    /// Whether the row has another type, name or producer. Suppliers give the number of a wine that
    /// they have dropped to a new one, and two more words turn a Chablis into a Grand Cru. A name
    /// may include the producer or leave it out.
    public static boolean isOtherWine(Map<String, String> wine, Map<String, String> row) {
        // A wine that was imported without a producer has its name there, until a list names one.
        boolean hasProducer = !cell(wine, "producer").equals(cell(wine, "name"));
        return !agree(cell(wine, "type"), cell(row, "type"))
                || (hasProducer && hasOtherWords(wine, row, "producer", ""))
                || hasOtherWords(wine, row, "name", hasProducer ? cell(wine, "producer") : "");
    }

    /// Compares a field of the row with that of the wine in each language. Accents, capitals,
    /// blanks and the order of the words make no difference.
    ///
    /// @param optional the words that either side may omit
    private static boolean hasOtherWords(
            Map<String, String> wine, Map<String, String> row, String field, String optional) {
        if (agree(cell(wine, field), cell(row, field))) {
            return false;
        }
        var written = words(row, field);
        return Translations.namesOf(field).stream()
                .map(column -> words(wine, column))
                .filter(stored -> !stored.isEmpty())
                .noneMatch(stored ->
                        String.join("", stored).equals(String.join("", written))
                                || without(optional, stored).equals(without(optional, written)));
    }

    private static Set<String> without(String text, List<String> words) {
        Set<String> remaining = new HashSet<>(words);
        SearchText.words(text).forEach(remaining::remove);
        return remaining;
    }

    /// Returns the columns in which a row describes another wine than the stored one. A new name or
    /// a new producer is a correction, but both together are another wine.
    public static List<String> differences(Map<String, String> stored, Wine row) {
        var vintage = cell(stored, "vintage");
        var bottling =
                new Bottling(
                        vintage.isEmpty() ? null : Integer.valueOf(vintage),
                        Boolean.parseBoolean(cell(stored, "nonVintage")),
                        Integer.parseInt(cell(stored, "bottleMl")),
                        Integer.parseInt(cell(stored, "packSize")),
                        null);
        List<String> columns = new ArrayList<>(bottling.differencesTo(row.bottling()));
        if (differs(stored, "name", row.name()) && differs(stored, "producer", row.producer())) {
            columns.add("name");
        }
        return columns;
    }

    /// Names a wine in a remark.
    public static String label(Map<String, String> wine) {
        var name = cell(wine, "name");
        return name.contains(vintage(wine)) ? name : (name + " " + vintage(wine)).strip();
    }

    /// Returns the SKU without leading zeros if it is a number, because spreadsheets drop them.
    public static String sku(Map<String, String> cells) {
        return LEADING_ZEROS.matcher(cell(cells, "sku")).replaceFirst("");
    }

    public static String region(Map<String, String> cells) {
        return cell(cells, "region");
    }

    /// Whether the row leaves this region as it is.
    public static boolean keeps(String region, Map<String, String> row) {
        return region(row).isEmpty() || TermList.isSameName(region, region(row));
    }

    public static String barcode(Map<String, String> cells) {
        return Barcode.key(cell(cells, "barcode"));
    }

    /// Returns the lookup keys of a row, with the most reliable key first. A barcode does not tell
    /// the vintage, but a case never passes for the bottle whose barcode it has.
    private List<List<String>> keys(Map<String, String> cells) {
        if (!lastName.getKey().equals(cell(cells, "name"))) {
            lastName = Map.entry(cell(cells, "name"), WrittenName.of(cell(cells, "name")));
        }
        var name = lastName.getValue();
        var vintage = cell(cells, "vintage");
        // A name that ends in its year is the same as one that leaves the year to the vintage.
        boolean hasOwnYear = name.size().isEmpty() && agree(vintage, name.vintage());
        var year =
                vintage.isEmpty() && !name.vintage().equals(NumberParser.NON_VINTAGE)
                        ? name.vintage()
                        : vintage;
        var size = bottleMl(cells) + " " + packSize(cells);
        return Stream.of(
                        List.of("sku", sku(cells)),
                        List.of("barcode", barcode(cells), packSize(cells)),
                        List.of("lwin", lwin(cells), vintage, size),
                        List.of(
                                "name",
                                folded(hasOwnYear ? name.name() : cell(cells, "name")),
                                folded(cell(cells, "producer")),
                                year,
                                size))
                .filter(key -> !key.get(1).isEmpty())
                .toList();
    }

    /// @param text the cell text; null if the cell was emptied, which is an error of its own
    private static boolean differs(
            Map<String, String> stored, String column, @Nullable String text) {
        return text != null && !folded(cell(stored, column)).equals(folded(text));
    }

    private static boolean agree(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }

    private static List<String> words(Map<String, String> cells, String column) {
        return SearchText.words(WrittenName.of(cell(cells, column)).name());
    }

    private static String vintage(Map<String, String> cells) {
        return Boolean.parseBoolean(cell(cells, "nonVintage"))
                ? NumberParser.NON_VINTAGE
                : cell(cells, "vintage");
    }

    private static String bottleMl(Map<String, String> cells) {
        return cells.getOrDefault("bottleMl", String.valueOf(Bottling.BOTTLE_ML_DEFAULT));
    }

    private static String packSize(Map<String, String> cells) {
        return cells.getOrDefault("packSize", "1");
    }

    private static String lwin(Map<String, String> cells) {
        var lwin = BLANKS.matcher(cell(cells, "lwin")).replaceAll("");
        return lwin.substring(0, Math.min(lwin.length(), LWIN_OF_THE_WINE));
    }

    private static String folded(String text) {
        return BLANKS.matcher(
                        Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT))
                .replaceAll("");
    }

    private static String cell(Map<String, String> cells, String column) {
        return cells.getOrDefault(column, "");
    }
}

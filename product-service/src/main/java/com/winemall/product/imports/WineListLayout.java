package com.winemall.product.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.product.catalogue.ProductField;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.core.io.ClassPathResource;

/// The fields that a list of wines can have, and the words in `resources/imports` by which its
/// columns and values are recognised.
final class WineListLayout {

    /// The field for the column `id` of the shop's own file. It is recognised by its values and not
    /// by its title, because other lists have their own numbers under that title.
    static final String SHOP_ID = "shopId";

    static final ImportLayout LAYOUT =
            new ImportLayout(
                    "wines",
                    titles().entrySet().stream()
                            .map(it -> field(it.getKey(), it.getValue()))
                            .toList(),
                    false);

    private WineListLayout() {}

    /// A field that `titles.txt` does not list is recognised by its own name.
    private static Map<String, List<String>> titles() {
        var titles = words("titles");
        ProductField.ALL.forEach(field -> titles.putIfAbsent(field.name(), List.of()));
        return titles;
    }

    private static ImportField field(String name, List<String> titles) {
        var field = ImportField.optional(name, titles.toArray(String[]::new));
        return name.equals(SHOP_ID)
                ? field.recognisedBy(SheetRow.UUID_FORMAT.asMatchPredicate())
                : field;
    }

    /// Reads a resource whose lines have the form `key | word, word`, and keeps their order.
    static Map<String, List<String>> words(String resource) {
        Map<String, List<String>> words = new LinkedHashMap<>();
        try {
            new ClassPathResource(
                            "imports/" + resource + ".txt", WineListLayout.class.getClassLoader())
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" \\| |, ")))
                    .forEach(cells -> words.put(cells.getFirst(), cells.subList(1, cells.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return words;
    }
}

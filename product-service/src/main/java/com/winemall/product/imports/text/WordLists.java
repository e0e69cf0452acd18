package com.winemall.product.imports.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.core.io.ClassPathResource;

/// The lists in `resources/imports`, by which columns and values are recognised.
public final class WordLists {

    private WordLists() {}

    /// Reads lines of the form `key | word, word`, and keeps their order. A key may have several
    /// lines.
    public static Map<String, List<String>> read(String resource) {
        Map<String, List<String>> words = new LinkedHashMap<>();
        try {
            new ClassPathResource("imports/" + resource + ".txt", WordLists.class.getClassLoader())
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" \\| |, ")))
                    .forEach(cells ->
                            words.computeIfAbsent(cells.getFirst(), _ -> new ArrayList<>())
                                    .addAll(cells.subList(1, cells.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return words;
    }
}

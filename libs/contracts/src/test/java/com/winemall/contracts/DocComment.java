package com.winemall.contracts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The `///` comment of a type, read from its source file.
///
/// @param text in Markdown, as one paragraph
/// @param params descriptions by the name of the record component
record DocComment(String text, Map<String, String> params) {

    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern PARAM = Pattern.compile("@param (\\w+) (.*)");

    /// @throws IllegalStateException if the type has none
    static DocComment of(Class<?> type) {
        var blocks = comment(type).split(" (?=@param )", -1);
        Map<String, String> params = new LinkedHashMap<>();
        for (int i = 1; i < blocks.length; i++) {
            var param = PARAM.matcher(blocks[i]);
            if (!param.matches()) {
                throw new IllegalStateException(type + " has an invalid " + blocks[i]);
            }
            params.put(param.group(1), param.group(2));
        }
        return new DocComment(blocks[0], params);
    }

    private static String comment(Class<?> type) {
        var lines = sourceOf(type.getNestHost());
        var declaration =
                Pattern.compile(
                        "\\s*(public )?(sealed |final )?\\w+ " + type.getSimpleName() + "\\b.*");
        int end = 0;
        while (!declaration.matcher(lines.get(end)).matches()) {
            end++;
        }
        int start = lines.subList(0, end).lastIndexOf("") + 1;
        var comment =
                lines.subList(start, end).stream()
                        .map(String::strip)
                        .filter(line -> line.startsWith("///"))
                        .map(line -> line.substring("///".length()).strip())
                        .filter(line -> !line.isEmpty())
                        .collect(Collectors.joining(" "));
        if (comment.isEmpty()) {
            throw new IllegalStateException(type + " has no doc comment");
        }
        return comment;
    }

    private static List<String> sourceOf(Class<?> type) {
        try {
            return Files.readAllLines(SOURCES.resolve(type.getName().replace('.', '/') + ".java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package com.winemall.wholeshop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the commands of the project's documents, which are named by their path from `docs`.
public final class Documents {

    private static final Path DOCS = Path.of("../../docs");

    private Documents() {}

    /// Returns the fenced blocks in this language.
    public static List<String> blocks(String document, String language) throws IOException {
        var blocks = find("(?s)```" + language + "\n(.*?)```", read(document));
        return blocks.stream().map(String::stripIndent).toList();
    }

    /// Returns the first block of shell commands that contains this text.
    public static String blockWith(String document, String text) throws IOException {
        return blocks(document, "sh").stream()
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the lines of all blocks of shell commands.
    static Stream<String> commands(String document) throws IOException {
        return blocks(document, "sh").stream().flatMap(String::lines);
    }

    /// Returns the first line of shell commands that contains this text.
    public static String commandWith(String document, String text) throws IOException {
        return commands(document).filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    /// Returns the code that stands within sentences and tables.
    public static List<String> inlineCode(String document) throws IOException {
        return find("`([^`\n]+)`", read(document).replaceAll("(?s)```.*?```", ""));
    }

    /// Returns the first group of each match.
    public static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
    }

    private static String read(String document) throws IOException {
        return Files.readString(DOCS.resolve(document));
    }
}

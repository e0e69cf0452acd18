package com.winemall.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the repository's files. Tests run in this module's directory.
final class Project {

    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    static final String VERSION =
            find("(?m)^  <version>(.+)</version>", read("pom.xml")).getFirst();
    static final List<String> MODULES = find("<module>(.+)</module>", read("pom.xml"));

    private Project() {}

    static String read(String file) {
        return read(ROOT.resolve(file));
    }

    /// Tolerates bytes that are not UTF-8, which the poms of some libraries have.
    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode yaml(Path file) {
        try {
            return new YAMLMapper().readTree(file.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the files in a directory and below it, or none if it does not exist.
    static Stream<Path> files(Path directory) {
        if (!Files.exists(directory)) {
            return Stream.empty();
        }
        try (var files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the first group of each match.
    static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
    }
}

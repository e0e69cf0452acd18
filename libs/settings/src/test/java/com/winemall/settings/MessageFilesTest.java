package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.text.MessageFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the message files of all services and libraries.
class MessageFilesTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d+)");

    static List<File> files() {
        return Stream.of(new File("../.."), new File(".."))
                .flatMap(parent -> Stream.of(parent.listFiles()))
                .map(module -> new File(module, "src/main/resources/messages"))
                .filter(File::isDirectory)
                .flatMap(directory -> Stream.of(directory.listFiles()))
                .sorted()
                .toList();
    }

    static Stream<File> originals() {
        return files().stream().filter(file -> !file.getName().contains("_"));
    }

    static Stream<File> translations() {
        return files().stream().filter(file -> file.getName().contains("_"));
    }

    /// In the shop that runs as one process, one file would hide the other.
    @Test
    void no_two_modules_have_a_file_of_the_same_name() {
        assertThat(files()).extracting(File::getName).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("files")
    void each_text_is_a_message_format_that_loses_no_apostrophe(File file) throws IOException {
        assertThat(read(file))
                .allSatisfy((key, text) -> {
                    assertThat(text.replaceAll("''|'[{}]'", ""))
                            .as("%s: write '' for '", key)
                            .doesNotContain("'");
                    assertThatCode(() -> new MessageFormat(text))
                            .as(key)
                            .doesNotThrowAnyException();
                });
    }

    @ParameterizedTest
    @MethodSource("translations")
    void a_translation_has_only_english_keys_and_keeps_their_placeholders(File file)
            throws IOException {
        var name = file.getName().replace(".properties", "").split("_", 2);
        var english = read(new File(file.getParent(), name[0] + ".properties"));

        assertThat(Languages.find(name[1].replace('_', '-')))
                .as("formats_%s.properties", name[1])
                .isPresent();
        assertThat(read(file))
                .allSatisfy((key, text) -> {
                    assertThat(key).isIn(english.keySet());
                    assertThat(placeholders(text))
                            .as(key)
                            .isEqualTo(placeholders(english.get(key)));
                });
    }

    /// Other languages may lag behind, so that a new text does not have to wait for translators.
    @ParameterizedTest
    @MethodSource("originals")
    void the_default_language_has_every_text(File file) throws IOException {
        var name = file.getName().replace(".", "_" + Languages.DEFAULT + ".");

        assertThat(read(new File(file.getParent(), name))).containsOnlyKeys(read(file).keySet());
    }

    private static Set<String> placeholders(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.toSet());
    }

    private static Map<String, String> read(File file) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(file.toPath())) {
            properties.load(reader);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, properties::getProperty));
    }
}

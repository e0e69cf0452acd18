package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.text.MessageFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the message files of all services and libraries.
class MessageFilesTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d+)");

    /// A placeholder has no type, so a count is known by the plural noun after it. In English and
    /// French nearly all of these end in s or x.
    private static final Pattern BEFORE_PLURAL =
            Pattern.compile(
                    "\\{(\\d+)(?:,number[^}]*)?}\\h+(\\p{Ll}{2,}[sx]|people|are|have|sont|ont)(?!\\p{L})");

    private static final Set<String> NO_PLURALS =
            Set.of("does", "gives", "has", "was", "après", "dans", "depuis", "dès", "nous", "vous");

    /// Only staff read these files, so a language without the console may leave them in English.
    private static final Set<String> FOR_STAFF =
            Set.of(
                    "allotment-repair",
                    "audit-rules",
                    "lost-events",
                    "order-repair",
                    "pool-repair",
                    "workbooks");

    /// A language in Latin letters lists only those of these proper names that it spells otherwise.
    private static final Set<String> NAMES =
            Set.of("wine-critics", "wine-grapes", "wine-label-words", "wine-regions");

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
    @MethodSource("files")
    void each_count_has_a_plural_form(File file) throws IOException {
        var texts = new HashMap<>(read(file));
        // A repair is offered for all findings at once only if there are several.
        texts.keySet().removeIf(key -> file.getName().startsWith("lost-") && key.endsWith(".all"));

        assertThat(texts)
                .allSatisfy((key, text) ->
                        assertThat(countsWithoutChoice(text))
                                .as("%s: write {0} {0,choice,0#days|1#day|1<days}", key)
                                .isEmpty());
    }

    @Test
    void a_count_is_found_unless_a_choice_depends_on_it() {
        assertThat(countsWithoutChoice("{0} has {1,number} orders of {2} {2,choice,1#day|1<days}"))
                .containsExactly("{1,number} orders");
        assertThat(countsWithoutChoice("{0,choice,1#1 bottle|1<{0} bottles} in {1} days"))
                .containsExactly("{1} days");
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

    @ParameterizedTest
    @MethodSource("originals")
    void each_language_has_every_text_for_customers_and_with_the_console_those_for_staff(File file)
            throws IOException {
        var name = file.getName().replace(".properties", "");
        var languages = NAMES.contains(name) ? List.of(Languages.DEFAULT) : translated();

        for (var language : languages) {
            if (FOR_STAFF.contains(name) && !hasConsole(language)) {
                continue;
            }
            var translation = name + "_" + language.locale() + ".properties";
            assertThat(read(new File(file.getParent(), translation)))
                    .as(translation)
                    .containsOnlyKeys(read(file).keySet());
        }
    }

    @ParameterizedTest
    @MethodSource("translated")
    void each_language_has_every_email_template_with_words(Language language) throws IOException {
        var emails = new File("../../notification-service/src/main/resources/email");

        for (var english : new File(emails, "en").listFiles()) {
            var text = Files.readString(english.toPath()).replaceAll("\\{\\{.*?}}|<.*?>", "");
            if (text.chars().anyMatch(Character::isLetter)) {
                assertThat(new File(emails, language + "/" + english.getName())).isFile();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("translated")
    void each_language_has_legal_templates_that_keep_a_shop_from_opening(Language language)
            throws IOException {
        var orders = "../../order-service/src/main/resources/messages/orders_%s.properties";
        var mark = read(new File(orders.formatted(language.locale()))).get("legal.templateMark");

        for (var kind : List.of("terms", "privacy")) {
            var template = "src/main/resources/legal/%s-template.%s.txt";
            assertThat(new File(template.formatted(kind, language))).content().startsWith(mark);
        }
    }

    /// The frontend's tests compare the keys.
    @Test
    void the_pages_have_the_same_languages_as_the_services() {
        assertThat(new File("../../frontend/src/main/web/messages").listFiles(File::isDirectory))
                .extracting(directory -> Language.of(directory.getName()))
                .containsExactlyInAnyOrderElementsOf(Languages.all());
    }

    static List<Language> translated() {
        return Languages.all().stream().filter(it -> !it.equals(Language.ENGLISH)).toList();
    }

    private static boolean hasConsole(Language language) throws IOException {
        var texts = new File("../../frontend/src/main/web/messages/" + language + "/console.json");
        return texts.isFile() && Files.readString(texts.toPath()).contains("\"writtenIn\"");
    }

    private static List<String> countsWithoutChoice(String text) {
        return BEFORE_PLURAL
                .matcher(text)
                .results()
                .filter(it -> !NO_PLURALS.contains(it.group(2)))
                .filter(it -> !text.contains("{" + it.group(1) + ",choice,"))
                .map(MatchResult::group)
                .toList();
    }

    private static Set<String> placeholders(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.toSet());
    }

    static Map<String, String> read(File file) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(file.toPath())) {
            properties.load(reader);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, properties::getProperty));
    }
}

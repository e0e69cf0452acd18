package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Lists the translations whose English text has changed since they were made. The files in
/// `src/test/resources/translated-from` record a hash of the English text behind each translation.
class StaleTranslationsTest {

    private static final Path ROOT = Path.of("../..");
    private static final String RECORD = "winemall.translations.record";

    @ParameterizedTest
    @MethodSource("com.winemall.settings.MessageFilesTest#translated")
    void each_translation_was_made_from_the_present_english_text(Language language)
            throws IOException {
        var english = texts(Language.ENGLISH);
        var file = Path.of("src/test/resources/translated-from", language.code() + ".txt");
        var present =
                texts(language).keySet().stream()
                        .filter(english::containsKey)
                        .map(key -> key + " " + hashOf(english.get(key)))
                        .toList();
        if (Boolean.getBoolean(RECORD)) {
            Files.createDirectories(file.getParent());
            Files.write(file, present);
        }

        var recorded = Set.copyOf(Files.readAllLines(file));
        assertThat(present.stream().filter(it -> !recorded.contains(it)))
                .as(
                        "Translate these texts to %s, and then run this test with -D%s",
                        language, RECORD)
                .isEmpty();
    }

    /// Returns the texts of the pages, the emails and the services, by file and key.
    private static SortedMap<String, String> texts(Language language) throws IOException {
        SortedMap<String, String> texts = new TreeMap<>();
        for (var file : filesIn("frontend/src/main/web/messages/" + language)) {
            addAll(file.getName() + ":", JsonMapper.shared().readTree(file), texts);
        }
        for (var file : filesIn("notification-service/src/main/resources/email/" + language)) {
            texts.put(file.getName(), Files.readString(file.toPath()));
        }
        var suffix = language.equals(Language.ENGLISH) ? "" : "_" + language.locale();
        for (var original : MessageFilesTest.originals().toList()) {
            var name = original.getName().replace(".properties", "");
            var file = new File(original.getParent(), name + suffix + ".properties");
            // The wine vocabularies list names, which are not reworded.
            if (file.isFile() && !name.startsWith("wine-")) {
                MessageFilesTest.read(file)
                        .forEach((key, text) -> texts.put(name + ":" + key, text));
            }
        }
        return texts;
    }

    private static void addAll(String prefix, JsonNode texts, Map<String, String> all) {
        texts.forEachEntry((key, value) -> {
            if (value.isObject()) {
                addAll(prefix + key + ".", value, all);
            } else {
                all.put(prefix + key, value.toString());
            }
        });
    }

    private static File[] filesIn(String directory) {
        return ROOT.resolve(directory).toFile().listFiles();
    }

    private static String hashOf(String text) {
        return HexFormat.of().toHexDigits(text.hashCode());
    }
}

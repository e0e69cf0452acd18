package com.winemall.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.order.TransferReference;
import com.winemall.contracts.pricing.OrderItems;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Pins all names on the wire: topics, message types, keys, enum constants, ids. Classes can be
/// renamed, these names cannot: stored messages and other versions contain them.
class WireTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @Test
    void topics_message_types_and_keys_do_not_change() {
        var pinned = pinned("topics", new TypeReference<Map<String, Map<String, String>>>() {});

        Map<String, Map<String, String>> keys = new LinkedHashMap<>();
        Topics.ALL.forEach(topic -> keys.put(topic.name(), new LinkedHashMap<>()));
        Samples.byGoldenFile()
                .forEach((file, message) ->
                        keys.get(file.substring(0, file.indexOf('/')))
                                .put(
                                        Topic.nameOf(message.getClass()),
                                        Vocabulary.key(message).getName()));

        assertThat(keys).isEqualTo(pinned);
        assertThat(typesByTopic())
                .isEqualTo(
                        pinned.entrySet().stream()
                                .collect(
                                        Collectors.toMap(
                                                Map.Entry::getKey,
                                                topic -> topic.getValue().keySet())));
    }

    @Test
    void all_contains_every_topic() {
        var declared =
                Arrays.stream(Topics.class.getFields())
                        .filter(field -> Modifier.isStatic(field.getModifiers()))
                        .filter(field -> field.getType() == Topic.class)
                        .map(WireTest::constant)
                        .toList();

        assertThat(Topics.ALL).containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void message_types_are_unique() {
        assertThat(Vocabulary.messages()).extracting(Topic::nameOf).doesNotHaveDuplicates();
    }

    @Test
    void every_record_and_enum_is_part_of_a_message() {
        var types = Stream.concat(Vocabulary.messages().stream(), Vocabulary.parts().stream());

        // Messages carry units and bottles as plain numbers, and a language as its code. The
        // reference of a transfer follows from the order's id, and savings and items from the price
        // terms.
        var others =
                Stream.of(
                        Topic.class,
                        Units.class,
                        Bottles.class,
                        Language.class,
                        TransferReference.class,
                        PriceTerms.Saving.class,
                        PriceTerms.Single.class,
                        OrderItems.class,
                        OrderItems.Item.class);

        assertThat(recordsAndEnums())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(types, others).distinct().toList());
    }

    @Test
    void enum_constants_do_not_change() {
        Map<String, List<String>> words = new LinkedHashMap<>();
        for (var word : Vocabulary.words()) {
            words.put(
                    word.getSimpleName(),
                    Arrays.stream(word.getEnumConstants())
                            .map(constant -> JSON.valueToTree(constant).stringValue())
                            .toList());
        }

        assertThat(words).isEqualTo(pinned("words", new TypeReference<>() {}));
    }

    @Test
    void an_id_is_a_plain_string_in_json() {
        var pinned = pinned("ids", new TypeReference<Map<String, String>>() {});

        assertThat(Vocabulary.ids())
                .extracting(Class::getSimpleName)
                .containsExactlyInAnyOrderElementsOf(pinned.keySet());
        for (var type : Vocabulary.ids()) {
            var text = pinned.get(type.getSimpleName());
            var id = JSON.readValue('"' + text + '"', type);

            assertThat(JSON.writeValueAsString(id)).isEqualTo('"' + text + '"');
            assertThat(id).hasToString(text);
        }
    }

    private static Map<String, Set<String>> typesByTopic() {
        return Topics.ALL.stream()
                .collect(Collectors.toMap(Topic::name, topic -> topic.types().keySet()));
    }

    private static Topic<?> constant(java.lang.reflect.Field field) {
        try {
            return (Topic<?>) field.get(null);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static <T> T pinned(String file, TypeReference<T> type) {
        return JSON.readValue(GOLDEN.resolve(file + ".json").toFile(), type);
    }

    /// Reads the compiled classes, so that it also finds types that no message uses.
    private static List<Class<?>> recordsAndEnums() {
        try {
            var root =
                    Path.of(
                            Topics.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI());
            try (var files = Files.walk(root)) {
                return files.map(file -> root.relativize(file).toString())
                        .filter(file -> file.endsWith(".class") && !file.contains("-info"))
                        .<Class<?>>map(file -> classOf(file))
                        .filter(type ->
                                type.isRecord() || type.isEnum() || type == LocalizedText.class)
                        .toList();
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Class<?> classOf(String file) {
        var name = file.substring(0, file.length() - ".class".length());
        try {
            return Class.forName(name.replace('/', '.').replace('\\', '.'));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}

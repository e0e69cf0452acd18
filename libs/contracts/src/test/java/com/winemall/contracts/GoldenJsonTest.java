package com.winemall.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Compares each message with its golden JSON file. The files are written by hand. Before one is
/// changed, consider consumers of the message and stored messages.
class GoldenJsonTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    /// As Kafka messages are written and read.
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// As services read HTTP requests.
    private static final JsonMapper STRICT_JSON =
            JsonMapper.builder()
                    .changeDefaultPropertyInclusion(all -> all.withValueInclusion(Include.NON_NULL))
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                    .build();

    static Stream<Arguments> samples() {
        return Samples.byGoldenFile().entrySet().stream()
                .map(sample -> Arguments.of(sample.getKey(), sample.getValue()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void a_message_is_written_as_in_its_golden_file(String name, Message message) {
        var written = JSON.writeValueAsString(message);

        assertThat(JSON.readTree(written)).isEqualTo(golden(name));
        assertThat(written).doesNotContain("null");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void a_golden_file_is_read_as_the_same_message(String name, Message message) {
        var read = read(JSON, golden(name), message);

        assertThat(read).isEqualTo(message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void stricter_settings_write_and_read_the_same(String name, Message message) {
        var written = STRICT_JSON.writeValueAsString(message);

        assertThat(JSON.readTree(written)).isEqualTo(golden(name));
        assertThat(read(STRICT_JSON, golden(name), message)).isEqualTo(message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void unknown_fields_are_ignored(String name, Message message) {
        var later = golden(name);
        objectsIn(later).forEach(object -> object.putObject("addedLater").put("colour", "red"));

        var read = read(JSON, later, message);

        assertThat(read).isEqualTo(message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void a_missing_number_flag_or_list_is_rejected(String name, Message message) {
        for (var component : message.getClass().getRecordComponents()) {
            boolean isList = component.getType() == List.class && !Vocabulary.isOptional(component);
            if (!component.getType().isPrimitive() && !isList) {
                continue;
            }
            var field = component.getName();

            assertRejected(golden(name).without(field), message, field);
            assertRejected(golden(name).putNull(field), message, field);
        }
    }

    @Test
    void a_line_without_its_quantity_is_rejected() {
        var name = "product.commands/ReserveStock";
        var json = golden(name);
        ((ObjectNode) json.get("lines").get(0)).remove("quantity");

        assertRejected(json, Samples.byGoldenFile().get(name), "quantity");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void a_value_of_the_wrong_type_is_rejected(String name, Message message) {
        for (var component : message.getClass().getRecordComponents()) {
            // A string field accepts any string.
            if (component.getType() == String.class || isNamedByText(component)) {
                continue;
            }
            var field = component.getName();

            assertRejected(golden(name).put(field, "no such thing"), message, field);
        }
    }

    @Test
    void every_message_has_a_golden_file() {
        var expected =
                Topics.ALL.stream()
                        .flatMap(topic ->
                                topic.types().keySet().stream()
                                        .map(type -> topic.name() + "/" + type))
                        .toList();

        assertThat(goldenFiles()).containsAll(expected);
    }

    @Test
    void every_golden_file_has_a_sample() {
        assertThat(goldenFiles())
                .containsExactlyInAnyOrderElementsOf(Samples.byGoldenFile().keySet());
    }

    /// Otherwise a field could become required without a change of any golden file.
    @Test
    void samples_show_optional_fields_present_and_absent() {
        Map<Class<?>, List<Set<String>>> fieldsByType = new LinkedHashMap<>();
        Samples.byGoldenFile().values().forEach(message -> collectFields(message, fieldsByType));

        assertThat(fieldsByType.keySet()).containsAll(Vocabulary.messages());
        fieldsByType.forEach((type, shapes) -> {
            var ever = new TreeSet<String>();
            shapes.forEach(ever::addAll);
            var always = new TreeSet<>(ever);
            shapes.forEach(always::retainAll);
            assertThat(ever).as("fields of %s", type).isEqualTo(names(type, false));
            assertThat(always).as("required fields of %s", type).isEqualTo(names(type, true));
        });
    }

    private static Message read(JsonMapper mapper, JsonNode json, Message sample) {
        return mapper.readValue(json.toString(), sample.getClass());
    }

    private static void assertRejected(JsonNode json, Message message, String field) {
        assertThatThrownBy(() -> read(JSON, json, message))
                .as("%s in %s", field, json)
                .isInstanceOf(JacksonException.class);
    }

    private static boolean isNamedByText(RecordComponent component) {
        return Vocabulary.isId(component.getType())
                && component.getType().getRecordComponents()[0].getType() == String.class;
    }

    private static Set<String> names(Class<?> type, boolean requiredOnly) {
        return Arrays.stream(type.getRecordComponents())
                .filter(component -> !(requiredOnly && Vocabulary.isOptional(component)))
                .map(RecordComponent::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void collectFields(
            Object holder, Map<Class<?>, List<Set<String>>> fieldsByType) {
        Set<String> present = new HashSet<>();
        for (var component : holder.getClass().getRecordComponents()) {
            var value = Vocabulary.valueOf(component, holder);
            if (value == null) {
                continue;
            }
            present.add(component.getName());
            var parts = value instanceof List<?> list ? list : List.of(value);
            parts.stream()
                    .filter(part -> part.getClass().isRecord() && !Vocabulary.isId(part.getClass()))
                    .forEach(part -> collectFields(part, fieldsByType));
        }
        fieldsByType.computeIfAbsent(holder.getClass(), _ -> new ArrayList<>()).add(present);
    }

    private static Stream<ObjectNode> objectsIn(JsonNode json) {
        var below = json.valueStream().flatMap(GoldenJsonTest::objectsIn).toList().stream();
        return json instanceof ObjectNode object ? Stream.concat(Stream.of(object), below) : below;
    }

    private static ObjectNode golden(String name) {
        return (ObjectNode) JSON.readTree(GOLDEN.resolve(name + ".json"));
    }

    /// Paths of the message files, without `.json`.
    private static List<String> goldenFiles() {
        try (var files = Files.walk(GOLDEN)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.getParent().equals(GOLDEN))
                    .map(file -> GOLDEN.relativize(file).toString().replace('\\', '/'))
                    .map(file -> file.substring(0, file.length() - ".json".length()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

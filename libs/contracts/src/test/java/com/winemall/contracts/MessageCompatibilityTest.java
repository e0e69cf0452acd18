package com.winemall.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// During a rolling upgrade, old and new instances exchange messages, and old messages remain in
/// Kafka and in outboxes. `.ci/full compatibility` exports the previous release from Git, and runs
/// the tests that compare its golden files with the present code.
class MessageCompatibilityTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final Path PREVIOUS_GOLDEN =
            Path.of("../../target/previous-release/libs/contracts").resolve(GOLDEN);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// The upgrade from the previous release needs a stop, because these messages and fields are
    /// gone. Only 2.0 sent a bare `RefundFailed`.
    private static final Pattern REMOVED_TYPES =
            Pattern.compile(
                    "(ExtendHold|HoldExtended|HoldNotExtended|WinnerNotified|RefundFailed\\.bare)\\..*");

    private static final Set<String> REMOVED_FIELDS =
            Set.of("/heldUntil", "/holdFor", "/holdForAfterBackorder");

    private static final String ADVICE =
            "%s breaks a rolling upgrade. Keep its name, fields and types, and make new fields"
                    + " optional.";

    /// Returns `topic/Type.json` for each golden file of the previous release.
    static List<Path> previousSamples() throws IOException {
        assertThat(PREVIOUS_GOLDEN).as("Run .ci/full compatibility").exists();
        try (var files = Files.walk(PREVIOUS_GOLDEN)) {
            return files.map(PREVIOUS_GOLDEN::relativize)
                    .filter(file -> file.getNameCount() == 2)
                    .filter(file -> !REMOVED_TYPES.matcher("" + file.getFileName()).matches())
                    .sorted()
                    .toList();
        }
    }

    @Tag("nightly")
    @Tag("compatibility")
    @ParameterizedTest
    @MethodSource("previousSamples")
    void messages_of_the_previous_release_can_be_read(Path sample) {
        var topicName = sample.getName(0).toString();
        var typeName = sample.getFileName().toString().replaceAll("\\..*", "");
        var topic = Topics.ALL.stream().filter(it -> it.name().equals(topicName)).findFirst();
        var type = topic.map(it -> it.types().get(typeName));

        assertThat(type).as(ADVICE, sample).isPresent();
        assertThatCode(() -> JSON.readValue(PREVIOUS_GOLDEN.resolve(sample), type.orElseThrow()))
                .as(ADVICE, sample)
                .doesNotThrowAnyException();
    }

    @Tag("nightly")
    @Tag("compatibility")
    @ParameterizedTest
    @MethodSource("previousSamples")
    void the_previous_release_can_read_the_present_messages(Path sample) {
        var present = GOLDEN.resolve(sample);

        assertThat(present).as(ADVICE, sample).exists();
        assertThat(missing(tree(PREVIOUS_GOLDEN.resolve(sample)), tree(present)))
                .as(ADVICE, sample)
                .isSubsetOf(REMOVED_FIELDS);
    }

    @Test
    void removed_and_retyped_fields_are_found() {
        var previous = tree(GOLDEN.resolve("order.outcomes/OrderCompleted.json"));

        var planted = (ObjectNode) previous.deepCopy();
        planted.remove("customerId");
        planted.put("version", "three");
        ((ObjectNode) planted.get("lines").get(1)).remove("title");
        planted.put("addedLater", true);

        assertThat(missing(previous, planted))
                .containsExactlyInAnyOrder("/customerId", "/version", "/lines/1/title");
    }

    /// The fields of the known message that are missing in the sent one or have another type.
    private static List<String> missing(JsonNode previous, JsonNode sent) {
        List<String> missing = new ArrayList<>();
        collect("", previous, sent, missing);
        return missing;
    }

    private static void collect(
            String path, JsonNode previous, JsonNode sent, List<String> missing) {
        if (previous.getNodeType() != sent.getNodeType()) {
            missing.add(path);
        } else if (previous instanceof ObjectNode object) {
            object.forEachEntry(
                    (name, value) -> collect(path + "/" + name, value, sent.path(name), missing));
        } else {
            for (int i = 0; i < previous.size(); i++) {
                collect(path + "/" + i, previous.get(i), sent.path(i), missing);
            }
        }
    }

    private static JsonNode tree(Path file) {
        return JSON.readTree(file);
    }
}

package com.winemall.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// During a rolling update old and new instances exchange messages, and old messages remain in
/// Kafka and in outboxes. All samples of each release are kept in `testing/release`. `version-1`
/// has a selection, which the services' tests also send to their consumers. Neither ever changes.
class VersionOneTest {

    private static final Path FROZEN = Path.of("src/test/resources/version-1");
    private static final Path RELEASES = Path.of("../../testing/release/kept");
    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final JsonMapper JSON = JsonMapper.builder().build();

    static List<Path> files() throws IOException {
        try (var files = Stream.concat(Files.walk(FROZEN), Files.walk(RELEASES))) {
            return files.filter(file -> file.toString().endsWith(".json")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void messages_of_version_1_can_be_read(Path file) {
        var topic = file.getParent().getFileName().toString();
        var type = file.getFileName().toString().replaceAll("\\..*", "");

        var read =
                Topics.ALL.stream()
                        .filter(known -> known.name().equals(topic))
                        .map(known -> known.types().get(type))
                        .findFirst()
                        .orElseThrow();

        assertThat(JSON.readValue(file, read)).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("files")
    void version_1_can_read_the_present_messages(Path file) {
        var present = GOLDEN.resolve(file.getParent().getFileName()).resolve(file.getFileName());

        assertThat(missing(tree(file), tree(present))).isEmpty();
    }

    @Test
    void fields_that_version_1_needs_are_found() {
        var frozen = tree(FROZEN.resolve("order.outcomes/OrderCompleted.json"));

        var planted = (ObjectNode) frozen.deepCopy();
        planted.remove("customerId");
        planted.put("version", "three");
        ((ObjectNode) planted.get("lines").get(1)).remove("title");
        planted.put("addedLater", true);

        assertThat(missing(frozen, planted))
                .containsExactlyInAnyOrder("/customerId", "/version", "/lines/1/title");
    }

    /// The fields of the known message that are missing in the sent one or have another type.
    private static List<String> missing(JsonNode known, JsonNode sent) {
        List<String> missing = new ArrayList<>();
        collect("", known, sent, missing);
        return missing;
    }

    private static void collect(String path, JsonNode known, JsonNode sent, List<String> missing) {
        if (known.getNodeType() != sent.getNodeType()) {
            missing.add(path);
        } else if (known instanceof ObjectNode object) {
            object.forEachEntry(
                    (name, value) -> collect(path + "/" + name, value, sent.path(name), missing));
        } else {
            for (int i = 0; i < known.size(); i++) {
                collect(path + "/" + i, known.get(i), sent.path(i), missing);
            }
        }
    }

    private static JsonNode tree(Path file) {
        return JSON.readTree(file);
    }
}

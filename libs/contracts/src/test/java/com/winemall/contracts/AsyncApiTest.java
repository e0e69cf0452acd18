package com.winemall.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AsyncApiTest {

    private static final Path DOCUMENT = Path.of("../../docs/reference/asyncapi.yaml");
    private static final String HOW_TO_WRITE =
            "mvn -pl libs/contracts -am test -Dtest=AsyncApiTest -Dwinemall.asyncapi.write=true";

    static List<Traffic> traffic() {
        return Traffic.ALL;
    }

    @Test
    void the_document_is_up_to_date() throws IOException {
        var expected = "# Generated from libs/contracts: " + HOW_TO_WRITE + "\n" + AsyncApi.yaml();
        if (Boolean.getBoolean("winemall.asyncapi.write")) {
            Files.writeString(DOCUMENT, expected, UTF_8);
        }

        assertThat(DOCUMENT).as("the document; created by: %s", HOW_TO_WRITE).exists();
        assertThat(Files.readString(DOCUMENT, UTF_8))
                .as("docs/reference/asyncapi.yaml is outdated; create it again: %s", HOW_TO_WRITE)
                .isEqualTo(expected);
    }

    /// Modelina calls the class of a schema without a title `AnonymousSchema_1`, and writes only
    /// one class for two schemas with the same title.
    @Test
    void each_payload_and_each_type_inside_one_has_a_title_of_its_own() {
        var components = AsyncApi.document().get("components");
        var payloads = components.get("messages").valueStream().map(it -> it.get("payload"));

        assertThat(Stream.concat(payloads, components.get("schemas").valueStream()))
                .map(schema -> schema.path("title").asString(""))
                .contains("OrderPlaced", "LocalizedText")
                .doesNotContain("")
                .doesNotHaveDuplicates();
    }

    @Test
    void a_described_reference_has_the_name_of_its_target_as_title() {
        assertThat(AsyncApi.document().findParents("allOf"))
                .isNotEmpty()
                .allSatisfy(wrapper ->
                        assertThat(wrapper.at("/allOf/0/$ref").asString())
                                .endsWith("/" + wrapper.path("title").asString("")));
    }

    @Test
    void every_topic_is_described_once() {
        assertThat(Traffic.ALL).extracting(Traffic::topic).hasSameElementsAs(Topics.ALL);
        assertThat(Traffic.ALL).hasSameSizeAs(Topics.ALL);
    }

    @ParameterizedTest
    @MethodSource("traffic")
    void every_message_has_one_sender_and_every_topic_a_consumer(Traffic traffic) {
        // Each service reports the writes of staff that it has handled.
        assertThat(Vocabulary.messages(traffic.topic()))
                .filteredOn(type -> type != StaffInvolved.class)
                .allSatisfy(type ->
                        assertThat(traffic.parties(Traffic.Action.SEND))
                                .filteredOn(party -> party.isConcernedWith(type))
                                .hasSize(1));
        assertThat(traffic.parties(Traffic.Action.RECEIVE)).isNotEmpty();
    }
}

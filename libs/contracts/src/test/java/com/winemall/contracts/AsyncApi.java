package com.winemall.contracts;

import com.winemall.contracts.Traffic.Action;
import com.winemall.contracts.Traffic.Party;
import com.winemall.contracts.topic.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/// Creates the AsyncAPI document from the message records, their comments and the samples.
final class AsyncApi {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final YAMLMapper YAML =
            YAMLMapper.builder(
                            YAMLFactory.builder().stringQuotingChecker(new QuotedDigits()).build())
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
                    .enable(
                            YAMLWriteFeature.MINIMIZE_QUOTES,
                            YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
                    .build();

    private static final String DESCRIPTION =
            """
            All Kafka messages of WineMall.

            - The record's value is the payload as JSON. The headers are CloudEvents attributes (binary mode); `ce_type` is the message type.
            - Messages with the same key are usually in order. Retries and redrives may deliver one late, so consumers ignore events whose `version` is not newer than the last one.
            - Delivery is at least once, so consumers must be idempotent. A duplicate has the same `ce_id`. A retried command has the same `commandId` and gets the same reply.
            - New fields may be added: consumers ignore unknown fields. Optional fields are absent, never null.
            - Timestamps are in UTC, durations are ISO 8601 (`PT5M`), and amounts are in minor units of the shop's currency.
            """;

    /// `tools/version` writes this.
    private static final String VERSION = "2.2.0-SNAPSHOT";

    private static final String BINDING_VERSION = "0.5.0";

    private AsyncApi() {}

    static String yaml() {
        return YAML.writeValueAsString(document());
    }

    static ObjectNode document() {
        var document = JSON.createObjectNode().put("asyncapi", "3.0.0");
        document.putObject("info")
                .put("title", "WineMall")
                .put("version", VERSION)
                .put("description", DESCRIPTION);
        document.put("defaultContentType", "application/json");
        var channels = document.putObject("channels");
        var operations = document.putObject("operations");
        var components = document.putObject("components");
        var messages = components.putObject("messages");
        for (var traffic : Traffic.ALL) {
            channels.set(traffic.topic().name(), channel(traffic));
            traffic.parties()
                    .forEach(party ->
                            operations.set(operationId(traffic, party), operation(traffic, party)));
            Vocabulary.messages(traffic.topic())
                    .forEach(type -> messages.set(Topic.nameOf(type), message(type)));
        }
        channels.set("dead-letters", deadLetters());
        messages.set("DeadLetter", deadLetter());
        components.putObject("messageTraits").set("cloudEvent", cloudEvent());
        var schemas = components.putObject("schemas");
        Vocabulary.parts().forEach(part -> schemas.set(part.getSimpleName(), Schemas.ofPart(part)));
        return document;
    }

    private static ObjectNode channel(Traffic traffic) {
        var name = traffic.topic().name();
        var channel =
                JSON.createObjectNode()
                        .put("address", name)
                        .put("summary", traffic.carries())
                        .put(
                                "description",
                                "Key: %s. From %s to %s."
                                        .formatted(
                                                keys(traffic.topic()),
                                                services(traffic, Action.SEND),
                                                services(traffic, Action.RECEIVE)));
        var messages = channel.putObject("messages");
        Vocabulary.messages(traffic.topic())
                .forEach(type ->
                        messages.set(
                                Topic.nameOf(type),
                                Schemas.reference("components/messages", Topic.nameOf(type))));
        kafka(channel).put("topic", name);
        return channel;
    }

    /// An operation without a list of messages covers all messages of its channel.
    private static ObjectNode operation(Traffic traffic, Party party) {
        var channel = "channels/" + traffic.topic().name();
        var operation =
                JSON.createObjectNode()
                        .put("action", party.action().name().toLowerCase(Locale.ROOT));
        operation.set("channel", Schemas.reference("channels", traffic.topic().name()));
        operation.put("summary", party.reason());
        operation.putArray("tags").addObject().put("name", party.service());
        var all = Vocabulary.messages(traffic.topic());
        var some = all.stream().filter(party::isConcernedWith).toList();
        if (some.size() < all.size()) {
            var messages = operation.putArray("messages");
            some.forEach(type ->
                    messages.add(Schemas.reference(channel + "/messages", Topic.nameOf(type))));
        }
        return operation;
    }

    private static ObjectNode message(Class<?> type) {
        var name = Topic.nameOf(type);
        var samples = Samples.of(type);
        var message =
                JSON.createObjectNode()
                        .put("name", name)
                        .put("description", Schemas.descriptionOf(type));
        var headers = message.putObject("headers").put("type", "object");
        headers.putObject("properties").putObject("ce_type").put("const", name);
        message.putArray("traits").add(Schemas.reference("components/messageTraits", "cloudEvent"));
        message.set("payload", Schemas.ofPayload(type));
        kafka(message)
                .putObject("key")
                .put("type", "string")
                .put("format", "uuid")
                .put("description", "The " + keyOf(type) + ".");
        var examples = message.putArray("examples");
        samples.forEach((shape, sample) ->
                examples.addObject().put("name", shape).set("payload", JSON.valueToTree(sample)));
        return message;
    }

    private static ObjectNode cloudEvent() {
        var headers =
                JSON.readTree(
                        """
                        {
                          "type": "object",
                          "required": ["ce_specversion", "ce_id", "ce_type", "ce_source", "ce_subject", "ce_time", "content-type"],
                          "properties": {
                            "ce_specversion": {"const": "1.0"},
                            "ce_id": {"type": "string", "description": "The same in every delivery of a message; the commandId of a command."},
                            "ce_type": {"type": "string", "description": "The message type."},
                            "ce_source": {"type": "string", "format": "uri-reference", "description": "The sending service, such as /order-service."},
                            "ce_subject": {"type": "string", "description": "The record's key."},
                            "ce_time": {"type": "string", "format": "date-time", "description": "When this record was sent."},
                            "content-type": {"const": "application/json"},
                            "traceparent": {"type": "string", "description": "The W3C trace context."}
                          }
                        }
                        """);
        var trait = JSON.createObjectNode();
        trait.set("headers", headers);
        return trait;
    }

    private static JsonNode deadLetters() {
        var channel =
                JSON.readTree(
                        """
                        {
                          "address": "{topic}.{consumer}.dlt",
                          "summary": "Records that a consumer could not handle, until an operator redrives or discards them.",
                          "description": "Key, value and headers are those of the original record.",
                          "parameters": {
                            "topic": {"description": "The original topic."},
                            "consumer": {"description": "The consumer that could not handle the record."}
                          }
                        }
                        """);
        ((ObjectNode) channel)
                .putObject("messages")
                .set("DeadLetter", Schemas.reference("components/messages", "DeadLetter"));
        return channel;
    }

    private static JsonNode deadLetter() {
        return JSON.readTree(
                """
                {
                  "name": "DeadLetter",
                  "description": "A record that could not be handled.",
                  "headers": {
                    "type": "object",
                    "required": ["dlt_error", "dlt_reason", "dlt_topic", "dlt_partition", "dlt_offset", "dlt_at"],
                    "properties": {
                      "dlt_error": {"type": "string", "description": "The exception's class."},
                      "dlt_reason": {"type": "string", "description": "The exception's message."},
                      "dlt_topic": {"type": "string", "description": "The original topic."},
                      "dlt_partition": {"type": "string", "description": "The original partition."},
                      "dlt_offset": {"type": "string", "description": "The original offset."},
                      "dlt_at": {"type": "string", "format": "date-time", "description": "When the record became a dead letter."}
                    }
                  },
                  "payload": {"title": "DeadLetter", "description": "The original value."}
                }
                """);
    }

    private static ObjectNode kafka(ObjectNode holder) {
        return holder.putObject("bindings")
                .putObject("kafka")
                .put("bindingVersion", BINDING_VERSION);
    }

    private static String operationId(Traffic traffic, Party party) {
        return "%s.%s.%s"
                .formatted(
                        party.service(),
                        party.action().name().toLowerCase(Locale.ROOT),
                        traffic.topic().name());
    }

    private static String services(Traffic traffic, Action action) {
        return traffic.parties(action).stream()
                .map(Party::service)
                .collect(Collectors.joining(", "));
    }

    /// The key field of a topic's messages; if they differ, with the messages that use each.
    private static String keys(Topic<?> topic) {
        Map<String, List<String>> typesByKey = new LinkedHashMap<>();
        Vocabulary.messages(topic)
                .forEach(type ->
                        typesByKey
                                .computeIfAbsent(keyOf(type), _ -> new ArrayList<>())
                                .add(Topic.nameOf(type)));
        return typesByKey.size() == 1
                ? typesByKey.keySet().iterator().next()
                : typesByKey.entrySet().stream()
                        .map(key -> key.getKey() + " (" + String.join(", ", key.getValue()) + ")")
                        .collect(Collectors.joining(", "));
    }

    private static String keyOf(Class<?> type) {
        return Vocabulary.key(Samples.of(type).get("full")).getName();
    }

    /// Quotes strings that YAML 1.1 would read as numbers or dates.
    private static final class QuotedDigits extends StringQuotingChecker.Default {

        @Override
        public boolean needToQuoteValue(String value) {
            return super.needToQuoteValue(value)
                    || (!value.isEmpty() && Character.isDigit(value.charAt(0)));
        }
    }
}

package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.RecordListener;
import com.winemall.starter.messaging.outbox.SagaConsumer;
import com.winemall.test.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.ClassUtils;

@Tag("slow")
class ConsumerGroupsIT extends Journey {

    private static final Path REFERENCE = Path.of("../../docs/concepts/messaging.md");

    /// The service, listener, topic and consumer group in a row of the reference's table.
    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\S+( \\| `[^`]+`){3}");

    @Test
    void the_reference_lists_each_listener_with_its_topic_and_group() throws IOException {
        var reference = Files.readString(REFERENCE);
        List<String> rows = new ArrayList<>();
        for (var service : shop.services().entrySet()) {
            var context = service.getValue();
            for (PollListener<?> listener : context.getBeansOfType(PollListener.class).values()) {
                rows.add(rowOf(service.getKey(), listener));
            }
            for (var listener : context.getBeansOfType(RecordListener.class).values()) {
                assertThat(reference)
                        .contains(
                                "`%s` (group `<service>.%s`)"
                                        .formatted(classOf(listener), listener.name()));
            }
        }

        assertThat(ROW.matcher(reference).results().map(MatchResult::group))
                .containsExactlyInAnyOrderElementsOf(rows);
    }

    private static String rowOf(String service, PollListener<?> listener) {
        var group = service + "." + listener.name();
        return "| %s | `%s` | `%s` | `%s`"
                .formatted(service, classOf(listener), listener.topic().name(), group);
    }

    private static String classOf(Object bean) {
        return ClassUtils.getUserClass(bean).getSimpleName();
    }

    /// The resend watermark skips a group without members, so a renamed listener would go
    /// unnoticed.
    @Test
    void resends_follow_the_lag_of_the_groups_that_the_services_really_use() {
        try (var kafka =
                Admin.create(
                        Map.<String, Object>of(
                                "bootstrap.servers", Backends.get().kafkaServers()))) {
            for (var consumer : SagaConsumer.values()) {
                eventually()
                        .untilAsserted(() ->
                                assertThat(
                                                kafka.describeConsumerGroups(
                                                                List.of(consumer.group()))
                                                        .all()
                                                        .get()
                                                        .get(consumer.group())
                                                        .members())
                                        .flatMap(member -> member.assignment().topicPartitions())
                                        .map(TopicPartition::topic)
                                        .contains(consumer.topic()));
            }
        }
    }
}

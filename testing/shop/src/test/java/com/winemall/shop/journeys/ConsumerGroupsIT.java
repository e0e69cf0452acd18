package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.messaging.outbox.SagaConsumer;
import com.winemall.test.Backends;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ConsumerGroupsIT extends Journey {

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

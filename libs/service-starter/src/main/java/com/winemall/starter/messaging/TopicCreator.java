package com.winemall.starter.messaging;

import com.winemall.starter.Worker;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.core.KafkaAdmin;

/// Creates missing topics at startup. If Kafka is down or denies access, startup continues and the
/// creation is retried until it succeeds.
final class TopicCreator extends Worker implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(TopicCreator.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final KafkaAdmin kafka;
    private volatile boolean isDone;

    TopicCreator(KafkaAdmin kafka) {
        super("topics");
        this.kafka = kafka;
    }

    @Override
    public void afterSingletonsInstantiated() {
        create();
    }

    @Override
    protected void work() throws InterruptedException {
        while (!isDone && isRunning()) {
            Thread.sleep(RETRY_INTERVAL);
            create();
        }
    }

    private void create() {
        try {
            isDone = kafka.initialize();
        } catch (IllegalStateException | KafkaException e) {
            log.atWarn()
                    .addKeyValue("reason", NestedExceptionUtils.getMostSpecificCause(e).toString())
                    .log("topic creation failed; will retry");
        }
    }

    @Override
    public void stop() {
        stopWithin(Duration.ZERO);
    }
}

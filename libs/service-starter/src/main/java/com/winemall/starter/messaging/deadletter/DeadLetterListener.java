package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.messaging.DeadRecord;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.PollMode;
import com.winemall.starter.messaging.RecordListener;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/// Copies the service's dead-letter topics into the table `dead_letter`.
final class DeadLetterListener implements RecordListener {

    private static final Logger log = LoggerFactory.getLogger(DeadLetterListener.class);

    private final List<String> topics;
    private final DeadLetterRepository deadLetterRepository;

    DeadLetterListener(
            ObjectProvider<PollListener<?>> listeners, DeadLetterRepository deadLetterRepository) {
        this.topics = listeners.orderedStream().map(DeadRecord::topicFor).toList();
        this.deadLetterRepository = deadLetterRepository;
    }

    @Override
    public String name() {
        return "dead-letters";
    }

    @Override
    public PollMode pollMode() {
        return PollMode.BATCHED;
    }

    @Override
    public List<String> topics() {
        return topics;
    }

    @Override
    public void onMessage(List<ConsumerRecord<String, byte[]>> poll) {
        List<DeadRecord> letters = new ArrayList<>(poll.size());
        for (var raw : poll) {
            DeadRecord.read(raw)
                    .ifPresentOrElse(
                            letters::add,
                            () ->
                                    log.atError()
                                            .addKeyValue("topic", raw.topic())
                                            .addKeyValue("offset", raw.offset())
                                            .log(
                                                    "record on a dead-letter topic skipped: unknown format"));
        }
        if (!letters.isEmpty()) {
            deadLetterRepository.insert(letters);
        }
    }
}

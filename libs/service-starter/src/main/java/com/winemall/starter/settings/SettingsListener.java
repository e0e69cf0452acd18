package com.winemall.starter.settings;

import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.MalformedMessageException;
import com.winemall.starter.messaging.MessageCodec;
import com.winemall.starter.messaging.PollMode;
import com.winemall.starter.messaging.RecordListener;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import tools.jackson.core.JacksonException;

/// Stores the settings that order-service publishes. During an outage of the database the poll is
/// redelivered. This consumer has no dead letters, because the next message replaces an unreadable
/// one.
class SettingsListener implements RecordListener {

    private static final Logger log = LoggerFactory.getLogger(SettingsListener.class);

    /// The owner writes its read model in the transaction of the change.
    private static final String OWNER = "order-service";

    private final SettingsReadModel readModel;
    private final MessageCodec codec;
    private final boolean isOwner;

    SettingsListener(SettingsReadModel readModel, MessageCodec codec, Environment environment) {
        this.readModel = readModel;
        this.codec = codec;
        this.isOwner = OWNER.equals(environment.getProperty("spring.application.name"));
    }

    @Override
    public String name() {
        return "settings";
    }

    @Override
    public List<String> topics() {
        return isOwner ? List.of() : List.of(Topics.ORDER_SETTINGS.name());
    }

    /// Settings rarely change, and this mode wakes an idle consumer far less often.
    @Override
    public PollMode pollMode() {
        return PollMode.BATCHED;
    }

    @Override
    public void onMessage(List<ConsumerRecord<String, byte[]>> poll) {
        for (var raw : poll) {
            try {
                readModel.store(codec.decode(Topics.ORDER_SETTINGS, raw).message().document());
            } catch (MalformedMessageException | JacksonException e) {
                // The exception's message may quote the document, so only its type is logged.
                log.atError()
                        .addKeyValue("offset", raw.offset())
                        .addKeyValue("reason", e.getClass().getSimpleName())
                        .log(
                                "published shop settings are unreadable; the last version stays in force");
            }
        }
        readModel.refresh();
    }
}

package com.winemall.starter.messaging.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.IdGenerator;
import com.winemall.starter.messaging.DeadRecord;
import com.winemall.starter.messaging.MessageCodec;
import com.winemall.starter.messaging.Outgoing;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Adds a dead letter for work that failed without a Kafka record. Redriving it hands the message
/// to a consumer, like any other.
public class DeadLetterWriter {

    private final DeadLetterRepository deadLetterRepository;
    private final MessageCodec codec;
    private final IdGenerator ids;
    private final Clock clock;

    DeadLetterWriter(
            DeadLetterRepository deadLetterRepository,
            MessageCodec codec,
            IdGenerator ids,
            Clock clock) {
        this.deadLetterRepository = deadLetterRepository;
        this.codec = codec;
        this.ids = ids;
        this.clock = clock;
    }

    /// Adds the dead letter as part of the caller's transaction.
    ///
    /// @param message the message to redrive; its topic must be the one that the consumer reads
    /// @param consumer a listener's name
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(Outgoing message, String consumer, String error, int attempts) {
        var now = clock.instant();
        var record = codec.encode(message, now);
        Map<String, String> headers = new LinkedHashMap<>();
        record.headers()
                .forEach(header -> headers.put(header.key(), new String(header.value(), UTF_8)));
        // A dead letter is identified by the partition and offset of its record. This one has no
        // record, so its offset is random.
        long offset = ids.next().getLeastSignificantBits() & Long.MAX_VALUE;
        deadLetterRepository.insert(
                List.of(
                        new DeadRecord(
                                record.topic(),
                                consumer,
                                0,
                                offset,
                                now,
                                record.key(),
                                record.value(),
                                headers,
                                error,
                                attempts,
                                now)));
    }
}

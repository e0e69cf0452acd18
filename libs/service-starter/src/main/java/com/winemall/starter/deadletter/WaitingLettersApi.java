package com.winemall.starter.deadletter;

import com.winemall.starter.calls.ReadTimeout;
import java.time.Instant;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// Each service tells how many dead letters are waiting, for the digest.
@ReadTimeout(seconds = 2)
public interface WaitingLettersApi {

    @GetExchange("/actuator/deadletters")
    Answer waiting();

    record Answer(List<Waiting> waiting) {}

    /// The waiting letters of one consumer.
    record Waiting(String topic, String consumer, long waiting, Instant oldestAt) {}
}

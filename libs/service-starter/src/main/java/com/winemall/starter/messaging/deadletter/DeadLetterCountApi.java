package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.clients.ReadTimeout;
import java.time.Instant;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// Internal per-service API that counts waiting dead letters for the digest.
@ReadTimeout(seconds = 2)
public interface DeadLetterCountApi {

    @GetExchange("/actuator/deadletters")
    DeadLetterCounts waiting();

    record DeadLetterCounts(List<DeadLetterCount> waiting) {}

    /// The waiting letters of one consumer.
    record DeadLetterCount(String topic, String consumer, long waiting, Instant oldestAt) {}
}

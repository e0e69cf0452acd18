package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.messaging.deadletter.DeadLetter.Status;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The internal per-service API behind `/api/dead-letters`.

public interface DeadLetterApi {

    /// Lists the newest dead letters first.
    @GetExchange("/dead-letters")
    PageOf<DeadLetterView> search(
            @RequestParam(required = false) @Nullable String topic,
            @RequestParam(required = false) @Nullable Status status,
            @RequestParam(required = false) @Nullable String q,
            @Valid Paging paging);

    /// If the consumer fails again, the response is the waiting dead letter with the new error.
    @PostExchange("/dead-letters/{id}/redrive")
    DeadLetterView redrive(@PathVariable UUID id);

    @PostExchange("/dead-letters/{id}/discard")
    DeadLetterView discard(@PathVariable UUID id, @Valid @RequestBody Discard body);
}

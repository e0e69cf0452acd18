package com.winemall.gateway.crowd;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.gateway.crowd.EntryQueue.Waiting;
import com.winemall.gateway.routing.ServiceCalls;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// Sends entries to their service, together with the watermark of their queue.
@Component
class EntryBatches {

    private final UUID gateway = UUID.randomUUID();
    private final ServiceCalls calls;
    private final JsonMapper json;

    EntryBatches(ServiceCalls calls, JsonMapper json) {
        this.calls = calls;
        this.json = json;
    }

    /// Blocks until the service has decided the entries, but not until it has committed them.
    ///
    /// @param watermark null for a batch of the side queue
    /// @throws RuntimeException if the service does not respond, or refuses the whole batch
    Outcomes send(PoolKind kind, List<Waiting> batch, @Nullable Instant watermark) {
        var entries = batch.stream().map(it -> new Arrived(it.entry(), it.arrivedAt())).toList();
        var lines =
                calls.postForLines(kind.upstream(), kind.batches(), body(entries, watermark))
                        .blockOptional()
                        .orElseThrow();
        return new Outcomes(
                read(kind, Objects.requireNonNull(lines.blockFirst())),
                lines.elementAt(1).map(line -> read(kind, line)));
    }

    private List<EntryOutcome> read(PoolKind kind, ServiceCalls.Response response) {
        if (!response.isOk()) {
            throw new IllegalStateException(kind.upstream() + " answered " + response.status());
        }
        return json.readValue(response.body(), Replies.class).replies().stream()
                .map(Reply::outcome)
                .toList();
    }

    /// Sends only the watermark. These calls have another circuit breaker than the batches, because
    /// they succeed also at an instance that cannot decide entries.
    Mono<Void> report(PoolKind kind, Instant watermark) {
        return calls.post(
                        new Upstream(kind.upstream().service(), TimeoutProfile.LIVE),
                        kind.batches(),
                        Map.of(),
                        body(List.of(), watermark))
                .then();
    }

    private byte[] body(List<Arrived> entries, @Nullable Instant watermark) {
        return json.writeValueAsBytes(
                new Batch(entries, watermark == null ? null : new Watermark(gateway, watermark)));
    }

    /// @param atOnce one for each entry of the batch
    /// @param afterCommit one for each entry that was [EntryOutcome.Pending] at first
    record Outcomes(List<EntryOutcome> atOnce, Mono<List<EntryOutcome>> afterCommit) {}

    private record Batch(List<Arrived> entries, @Nullable Watermark watermark) {}

    private record Arrived(@JsonUnwrapped Entry entry, Instant arrivedAt) {}

    private record Watermark(UUID gateway, Instant at) {}

    private record Replies(List<Reply> replies) {}

    /// @param againAfter in milliseconds
    private record Reply(
            @Nullable EntryResponse response,
            @Nullable Long againAfter,
            EntryOutcome.@Nullable Wait waitsFor) {

        EntryOutcome outcome() {
            if (response != null) {
                return new EntryOutcome.Answered(response);
            }
            return againAfter == null
                    ? new EntryOutcome.Pending()
                    : new EntryOutcome.Again(
                            Duration.ofMillis(againAfter), Objects.requireNonNull(waitsFor));
        }
    }
}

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

    /// Blocks until the service has responded.
    ///
    /// @param watermark null for a batch of the side queue
    /// @return one outcome for each of the entries
    /// @throws RuntimeException if the service does not respond, or refuses the whole batch
    List<EntryOutcome> send(PoolKind kind, List<Waiting> batch, @Nullable Instant watermark) {
        var entries = batch.stream().map(it -> new Arrived(it.entry(), it.arrivedAt())).toList();
        var response =
                Objects.requireNonNull(post(kind.upstream(), kind, entries, watermark).block());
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
        return post(
                        new Upstream(kind.upstream().service(), TimeoutProfile.LIVE),
                        kind,
                        List.of(),
                        watermark)
                .then();
    }

    private Mono<ServiceCalls.Response> post(
            Upstream upstream, PoolKind kind, List<Arrived> entries, @Nullable Instant watermark) {
        var batch =
                new Batch(entries, watermark == null ? null : new Watermark(gateway, watermark));
        return calls.post(upstream, kind.batches(), Map.of(), json.writeValueAsBytes(batch));
    }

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
            return response != null
                    ? new EntryOutcome.Answered(response)
                    : new EntryOutcome.Again(
                            Duration.ofMillis(Objects.requireNonNull(againAfter)),
                            Objects.requireNonNull(waitsFor));
        }
    }
}

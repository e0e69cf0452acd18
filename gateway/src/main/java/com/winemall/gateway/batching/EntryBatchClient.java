package com.winemall.gateway.batching;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.gateway.batching.EntryBatchQueue.Waiting;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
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
class EntryBatchClient {

    private final UUID gateway = UUID.randomUUID();
    private final ServiceClient serviceClient;
    private final JsonMapper json;
    private final Counter sent;
    private final Counter rejectedInBacklog;

    EntryBatchClient(ServiceClient serviceClient, JsonMapper json, MeterRegistry meters) {
        this.sent =
                Counter.builder("winemall.entries.batches")
                        .description("Batches of entries and claims that the gateway has sent")
                        .register(meters);
        this.rejectedInBacklog =
                Counter.builder("winemall.entries.backlog.rejected")
                        .description(
                                "Entries that were rejected in bulk because their release was sold out")
                        .register(meters);
        this.serviceClient = serviceClient;
        this.json = json;
    }

    /// Blocks until the service has decided the entries, but not until it has committed them.
    ///
    /// @param watermark the queue's watermark; null for a side queue batch
    /// @throws RuntimeException if the service does not respond, or rejects the whole batch
    Outcomes send(
            PoolKind kind, List<Waiting> batch, Backlog backlog, @Nullable Instant watermark) {
        sent.increment();
        var entries = batch.stream().map(it -> new Arrived(it.entry(), it.arrivedAt())).toList();
        var lines =
                serviceClient
                        .postForLines(
                                kind.upstream(), kind.batches(), body(entries, backlog, watermark))
                        .blockOptional()
                        .orElseThrow();
        var first = read(kind, Objects.requireNonNull(lines.blockFirst()));
        var rejected =
                first.rejectedBacklog() == null ? null : BitSet.valueOf(first.rejectedBacklog());
        rejectedInBacklog.increment(rejected == null ? 0 : rejected.cardinality());
        return new Outcomes(
                first.outcomes(),
                lines.elementAt(1).map(line -> read(kind, line).outcomes()),
                rejected,
                Boolean.TRUE.equals(first.soldOut()));
    }

    private Replies read(PoolKind kind, ServiceClient.Response response) {
        if (!response.isOk()) {
            throw new IllegalStateException(
                    kind.upstream() + " returned status " + response.status());
        }
        return json.readValue(response.body(), Replies.class);
    }

    /// Sends only the watermark. It uses a separate circuit breaker, because it succeeds even on an
    /// instance that cannot decide entries.
    Mono<Void> report(PoolKind kind, Instant watermark) {
        return serviceClient
                .post(
                        new Upstream(kind.upstream().service(), TimeoutProfile.LIVE),
                        kind.batches(),
                        Map.of(),
                        body(List.of(), Backlog.NONE, watermark))
                .then();
    }

    private byte[] body(List<Arrived> entries, Backlog backlog, @Nullable Instant watermark) {
        return json.writeValueAsBytes(
                new Batch(
                        entries,
                        watermark == null ? null : new Watermark(gateway, watermark),
                        backlog.items().stream().map(Backlog.Item::encoded).toList()));
    }

    /// @param immediate the immediate outcome of each entry
    /// @param afterCommit the final outcome of each entry that was [EntryOutcome.Pending]
    /// @param rejectedBacklog the indexes of the rejected [Backlog] items; null if the service has
    ///   no use for a backlog, as in a release with a waitlist
    /// @param isSoldOut whether the last entry was rejected as sold out
    record Outcomes(
            List<EntryOutcome> immediate,
            Mono<List<EntryOutcome>> afterCommit,
            @Nullable BitSet rejectedBacklog,
            boolean isSoldOut) {}

    private record Batch(
            List<Arrived> entries, @Nullable Watermark watermark, List<List<Object>> backlog) {}

    private record Arrived(@JsonUnwrapped Entry entry, Instant arrivedAt) {}

    private record Watermark(UUID gateway, Instant at) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Replies(
            List<Reply> replies, byte @Nullable [] rejectedBacklog, @Nullable Boolean soldOut) {

        List<EntryOutcome> outcomes() {
            return replies.stream().map(Reply::outcome).toList();
        }
    }

    /// @param retryAfterMillis the retry delay, in milliseconds
    private record Reply(
            @Nullable EntryResponse response,
            @Nullable Long retryAfterMillis,
            EntryOutcome.@Nullable Wait waitsFor) {

        EntryOutcome outcome() {
            if (response != null) {
                return new EntryOutcome.Decided(response);
            }
            return retryAfterMillis == null
                    ? new EntryOutcome.Pending()
                    : new EntryOutcome.Retry(
                            Duration.ofMillis(retryAfterMillis), Objects.requireNonNull(waitsFor));
        }
    }
}

package com.winemall.gateway.batching;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.batching.EntryBatchClient.Outcomes;
import com.winemall.gateway.batching.EntryBatchQueue.Waiting;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// The test plays the service: each batch waits until the test has responded to it.
@Timeout(60)
class EntryBatchQueueTest {

    private static final EntryOutcome ADMITTED = response(201, "{}");
    private static final EntryOutcome SOLD_OUT = response(409, "{\"code\":\"SOLD_OUT\"}");

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final EntryBatchQueue queue =
            new EntryBatchQueue(PoolKind.SALE, new ScriptedService(), Clock.systemUTC());

    /// Holds the sender up, so that the test's entries gather in the queue.
    private Call first;

    @BeforeEach
    void start() throws InterruptedException {
        queue.start();
        click("{}");
        first = calls.take();
    }

    @AfterEach
    void stop() {
        queue.stop();
    }

    @Test
    void one_round_trip_rejects_the_backlog_and_the_spared_entries_keep_their_order()
            throws InterruptedException {
        var entries = enqueueMany(10_000);
        var otherBody = click("{\"quantity\":0}");
        var winner = click("{}");
        first.respond(ADMITTED, new BitSet());
        var second = calls.take();
        var late = click("{}");
        var rejected = new BitSet();
        var items = second.backlog().items();
        IntStream.range(0, items.size())
                .filter(i -> !items.get(i).waiting().equals(winner))
                .forEach(rejected::set);

        second.respond(SOLD_OUT, rejected);

        assertThat(calls.take().batch()).containsExactly(otherBody, winner, late);
        assertThat(entries).allMatch(it -> it.outcome().join().equals(SOLD_OUT));
    }

    @Test
    void a_backlog_that_is_not_rejected_comes_next_in_arrival_order() throws InterruptedException {
        var entries = enqueueMany(BatchPolicy.ENTRIES_MAX + 100);
        first.respond(ADMITTED, new BitSet());

        calls.take().respond(SOLD_OUT, new BitSet());

        assertThat(calls.take().batch())
                .isEqualTo(entries.subList(BatchPolicy.ENTRIES_MAX, entries.size()));
    }

    @Test
    void after_a_rejection_most_entries_travel_in_the_backlog() throws InterruptedException {
        enqueueMany(500);

        first.respond(SOLD_OUT, new BitSet());

        assertThat(calls.take().backlog().items()).hasSize(450);
    }

    @Test
    void a_service_that_rejects_no_backlog_is_not_sent_one() throws InterruptedException {
        enqueueMany(BatchPolicy.ENTRIES_MAX + 1);

        first.respond(ADMITTED, null);

        assertThat(calls.take().backlog()).isEqualTo(Backlog.NONE);
    }

    private List<Waiting> enqueueMany(int size) {
        return Stream.generate(() -> click("{}")).limit(size).toList();
    }

    private Waiting click(String body) {
        var waiting =
                queue.receive(
                        new Entry(
                                PoolKind.SALE,
                                "release",
                                "t".repeat(550),
                                body.getBytes(UTF_8),
                                "key",
                                null));
        waiting.join(UUID.randomUUID().toString());
        return waiting;
    }

    private static EntryOutcome response(int status, String body) {
        return new EntryOutcome.Decided(new EntryResponse(status, Map.of(), body));
    }

    private record Call(
            List<Waiting> batch, Backlog backlog, CompletableFuture<Outcomes> response) {

        void respond(EntryOutcome toAll, @Nullable BitSet rejectedBacklog) {
            response.complete(
                    new Outcomes(
                            Collections.nCopies(batch.size(), toAll),
                            Mono.empty(),
                            rejectedBacklog,
                            toAll.equals(SOLD_OUT)));
        }
    }

    private final class ScriptedService extends EntryBatchClient {

        ScriptedService() {
            super(null, JsonMapper.shared(), new SimpleMeterRegistry());
        }

        @Override
        Outcomes send(
                PoolKind kind, List<Waiting> batch, Backlog backlog, @Nullable Instant watermark) {
            var call = new Call(batch, backlog, new CompletableFuture<>());
            calls.add(call);
            return Mono.fromFuture(call.response()).block();
        }

        @Override
        Mono<Void> report(PoolKind kind, Instant watermark) {
            return Mono.empty();
        }
    }
}

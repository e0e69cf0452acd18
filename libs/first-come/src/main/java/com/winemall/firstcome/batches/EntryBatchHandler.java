package com.winemall.firstcome.batches;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.springframework.http.MediaType.APPLICATION_NDJSON_VALUE;

import com.winemall.firstcome.admission.EntryWriter;
import com.winemall.firstcome.batches.EntryApi.Decision;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.starter.messaging.outbox.TrafficSpikeDetector;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyKey;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ResponseEntity;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import tools.jackson.databind.json.JsonMapper;

/// Processes the entries queued at the gateway, in arrival order (ADR 51). Each entry has its
/// customer's token, and gets the response that it would get as a single request. An exception
/// fails only the entry that caused it.
public class EntryBatchHandler {

    private static final Logger log = LoggerFactory.getLogger(EntryBatchHandler.class);

    /// A [traffic spike][TrafficSpikeDetector] lasts this long after its last batch, which is
    /// enough for the winners' sagas to complete.
    private static final Duration SPIKE_DURATION = Duration.ofSeconds(5);

    private final WatermarkTracker watermarks;
    private final JwtDecoder tokens;
    private final JsonMapper json;
    private final TrafficSpikeDetector spikeDetector;

    EntryBatchHandler(
            WatermarkTracker watermarks,
            JwtDecoder tokens,
            JsonMapper json,
            TrafficSpikeDetector spikeDetector) {
        this.watermarks = watermarks;
        this.tokens = tokens;
        this.json = json;
        this.spikeDetector = spikeDetector;
    }

    /// Writes the [Replies] to a batch, and returns when all its admissions are committed. The
    /// first NDJSON line has the replies that wait for no commit, so that the gateway can send its
    /// next batch. A second line has the others, if there are any.
    public <C> void handle(Batch batch, EntryApi<C> api, HttpServletResponse response)
            throws IOException {
        if (batch.watermark() != null) {
            report(batch.watermark());
        }
        spikeDetector.observe(batch.entries().size(), SPIKE_DURATION);
        var run = new Run<>(api);
        var slots = run.decide(batch);
        var rejectedBacklog = run.rejectBacklog(slots, batch.backlog());
        boolean isSoldOut = !slots.isEmpty() && slots.getLast().isSoldOut();
        response.setContentType(APPLICATION_NDJSON_VALUE);
        var first = run.replies(slots);
        writeLine(new Replies(first, rejectedBacklog, isSoldOut), response);
        var pending =
                IntStream.range(0, slots.size())
                        .filter(i -> first.get(i).equals(Reply.PENDING))
                        .mapToObj(slots::get)
                        .toList();
        if (!pending.isEmpty()) {
            response.flushBuffer();
            writeLine(new Replies(run.repliesAfterCommit(pending), null, null), response);
        }
    }

    private void writeLine(Replies replies, HttpServletResponse response) throws IOException {
        response.getOutputStream().write(json.writeValueAsBytes(replies));
        response.getOutputStream().write('\n');
    }

    /// While Redis is down, the entries that need it fail by themselves, and the others go on.
    private void report(WatermarkTracker.Watermark watermark) {
        try {
            watermarks.report(watermark, WatermarkTracker.LEASE);
        } catch (DataAccessException e) {
            log.atDebug().setCause(e).log("watermark not stored; the gateway reports it again");
        }
    }

    /// The work on one batch.
    private final class Run<C> {

        private final EntryApi<C> api;

        /// Most entries in a flash sale get the same rejection, which is encoded once.
        private final Map<RejectionKey, Reply> rejections = new ConcurrentHashMap<>();

        /// All entries of a commit fail with the same exception, which is logged once.
        private final Map<RuntimeException, ProblemException> failures = new ConcurrentHashMap<>();

        Run(EntryApi<C> api) {
            this.api = api;
        }

        List<Slot<C>> decide(Batch batch) {
            var slots = batch.entries().parallelStream().map(this::check).toList();
            if (batch.watermark() != null) {
                slots.forEach(this::setAsideUnlessFirstCome);
            }
            slots.stream()
                    .filter(slot -> slot.decision == null)
                    .collect(Collectors.groupingBy(slot -> idOf(slot.poolId)))
                    .forEach(this::decide);
            return slots;
        }

        Slot<C> check(BatchedEntry entry) {
            var slot = new Slot<C>(entry.poolId());
            try {
                var caller = Caller.of(tokens.decode(entry.token().value()));
                if (entry.key() != null) {
                    IdempotencyKey.requireValid(entry.key());
                }
                slot.command = api.check(idOf(entry.poolId()), caller, entry);
            } catch (RuntimeException e) {
                slot.decision = rejection(problemOf(e, entry.poolId()));
            }
            return slot;
        }

        void setAsideUnlessFirstCome(Slot<C> slot) {
            if (slot.command != null && !api.isFirstCome(slot.command)) {
                slot.decision =
                        completedFuture(
                                new Decision.Retry(
                                        Duration.ZERO, AdmissionAttempt.Wait.SIDE_BATCH));
            }
        }

        void decide(UUID poolId, List<Slot<C>> slots) {
            var commands =
                    slots.stream().map(slot -> Objects.requireNonNull(slot.command)).toList();
            try {
                var decisions = api.decide(poolId, commands).iterator();
                slots.forEach(slot -> slot.decision = decisions.next());
            } catch (RuntimeException e) {
                if (slots.size() > 1 && !EntryWriter.isOutage(e)) {
                    // Each entry is retried individually, so that only the one that caused the
                    // exception fails. A
                    // person who was admitted before the exception now gets that admission.
                    slots.forEach(slot -> decide(poolId, List.of(slot)));
                } else {
                    var rejection = rejection(problemOf(e, poolId.toString()));
                    slots.forEach(slot -> slot.decision = rejection);
                }
            }
        }

        /// Returns [Replies#rejectedBacklog].
        byte @Nullable [] rejectBacklog(List<Slot<C>> slots, List<BacklogEntry> backlog) {
            if (slots.stream().noneMatch(this::rejectsInBulk)) {
                return null;
            }
            var isSoldOut = slots.stream().map(it -> it.isSoldOut() && rejectsInBulk(it)).toList();
            var rejected = new BitSet();
            IntStream.range(0, backlog.size())
                    .filter(i -> isSoldOut.get(backlog.get(i).sameAs()))
                    .boxed()
                    .collect(Collectors.groupingBy(i -> slots.get(backlog.get(i).sameAs()).poolId))
                    .forEach((poolId, indexes) ->
                            rejectInPool(poolId, indexes.stream().map(backlog::get).toList())
                                    .stream()
                                    .map(indexes::get)
                                    .forEach(rejected::set));
            return rejected.toByteArray();
        }

        boolean rejectsInBulk(Slot<C> slot) {
            return slot.command != null && api.rejectsInBulk(slot.command);
        }

        /// A failure must not cost the winners of this batch their responses.
        BitSet rejectInPool(String poolId, List<BacklogEntry> backlog) {
            try {
                return api.rejectBacklog(idOf(poolId), backlog);
            } catch (DataAccessException e) {
                log.atWarn()
                        .addKeyValue("pool", poolId)
                        .addKeyValue("reason", e.toString())
                        .log("bulk rejection of backlog failed; its entries stay queued");
                return new BitSet();
            }
        }

        List<Reply> replies(List<Slot<C>> slots) {
            return slots.parallelStream()
                    .map(slot -> slot.isDecided() ? reply(slot) : Reply.PENDING)
                    .toList();
        }

        List<Reply> repliesAfterCommit(List<Slot<C>> slots) {
            slots.forEach(Slot::awaitCommit);
            return replies(slots);
        }

        Reply reply(Slot<C> slot) {
            try {
                return switch (Decision.await(Objects.requireNonNull(slot.decision))) {
                    case Decision.Retry(var after, var waitsFor) ->
                            new Reply(null, after.toMillis(), waitsFor);
                    case Decision.Response(var response) -> encoded(response.get());
                    case Decision.Rejection(var problem) -> reject(slot.poolId, problem);
                    case Decision.SoldOut(var problem) -> reject(slot.poolId, problem);
                };
            } catch (RuntimeException e) {
                return reject(
                        slot.poolId, failures.computeIfAbsent(e, _ -> problemOf(e, slot.poolId)));
            }
        }

        Reply reject(String poolId, ProblemException problem) {
            return rejections.computeIfAbsent(
                    new RejectionKey(
                            poolId,
                            problem.problem(),
                            problem.detail(),
                            problem.members(),
                            problem.headers()),
                    _ ->
                            encoded(
                                    ResponseEntity.status(problem.problem().status())
                                            .headers(headers -> headers.setAll(problem.headers()))
                                            .body(problem.document(api.path(poolId)))));
        }
    }

    private static UUID idOf(String poolId) {
        try {
            return UUID.fromString(poolId);
        } catch (IllegalArgumentException _) {
            throw ProblemException.invalid("id", "has the wrong type");
        }
    }

    private static CompletableFuture<Decision> rejection(ProblemException problem) {
        return completedFuture(new Decision.Rejection(problem));
    }

    /// The body of a replayed idempotent response is the stored JSON string, which must not be
    /// encoded again.
    private Reply encoded(ResponseEntity<?> response) {
        var body =
                response.getBody() instanceof String stored
                        ? stored
                        : json.writeValueAsString(response.getBody());
        var headers = response.getHeaders().toSingleValueMap();
        return Reply.of(new Response(response.getStatusCode().value(), headers, body));
    }

    private static ProblemException problemOf(RuntimeException failure, String poolId) {
        if (failure instanceof ProblemException rejection) {
            return rejection;
        }
        if (failure instanceof BadJwtException) {
            return new ProblemException(
                    CommonProblem.UNAUTHENTICATED, "The access token is invalid or expired");
        }
        if (failure instanceof JwtException || EntryWriter.isOutage(failure)) {
            log.atWarn()
                    .addKeyValue("pool", poolId)
                    .addKeyValue("reason", failure.toString())
                    .log("entry not decided during an outage");
            return new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, "Try again in a moment");
        }
        log.atError().addKeyValue("pool", poolId).setCause(failure).log("entry failed");
        return new ProblemException(
                CommonProblem.INTERNAL_ERROR, "The error was logged; try again later");
    }

    /// The state of one entry during a [Run].
    private static final class Slot<C> {
        final String poolId;
        @Nullable C command;
        @Nullable CompletableFuture<Decision> decision;

        Slot(String poolId) {
            this.poolId = poolId;
        }

        boolean isDecided() {
            return decision != null && decision.isDone();
        }

        boolean isSoldOut() {
            return decision != null
                    && decision.state() == Future.State.SUCCESS
                    && decision.resultNow() instanceof Decision.SoldOut;
        }

        /// Does not throw, because a failure becomes the entry's reply.
        void awaitCommit() {
            Objects.requireNonNull(decision).handle((_, _) -> this).join();
        }
    }

    private record RejectionKey(
            String poolId,
            Problem problem,
            String detail,
            Map<String, Object> members,
            Map<String, String> headers) {}

    /// The gateway's batch request.
    ///
    /// @param entries the entries; empty if the gateway only reports its watermark
    /// @param watermark the gateway's watermark; absent if no first-come entries wait behind this
    ///   batch
    /// @param backlog the entries that are queued behind this batch
    public record Batch(
            List<BatchedEntry> entries,
            WatermarkTracker.@Nullable Watermark watermark,
            List<BacklogEntry> backlog) {}

    /// A line of the response. A second line has only `replies`.
    ///
    /// @param replies one reply per entry; in a second line, one for each that was [Reply#PENDING]
    /// @param rejectedBacklog the indexes of the backlog entries that get the reply of their
    ///   `sameAs` entry, as [BitSet#toByteArray]; absent if the gateway need not list its next
    ///   backlog
    /// @param soldOut whether the last entry of the batch was rejected as sold out
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Replies(
            List<Reply> replies, byte @Nullable [] rejectedBacklog, @Nullable Boolean soldOut) {}

    /// Has either a response or the other two fields.
    ///
    /// @param retryAfterMillis the delay in milliseconds before the gateway retries the entry in
    ///   another batch
    /// @param waitsFor the reason for the retry; see [AdmissionAttempt.Retry]
    public record Reply(
            @Nullable Response response,
            @Nullable Long retryAfterMillis,
            AdmissionAttempt.@Nullable Wait waitsFor) {

        /// A placeholder for the reply of an entry whose commit is in progress.
        static final Reply PENDING = new Reply(null, null, null);

        static Reply of(Response response) {
            return new Reply(response, null, null);
        }
    }

    /// The response for the customer.
    ///
    /// @param body the response body as JSON
    public record Response(int status, Map<String, String> headers, String body) {}
}

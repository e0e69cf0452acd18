package com.winemall.gateway.entries;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.gateway.authentication.Identities;
import com.winemall.gateway.authentication.Identity;
import com.winemall.gateway.entries.EntryQueue.Waiting;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Client;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.routing.ServiceCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// Does for many entries at once what the routes do for one request: checks the tokens, applies the
/// rate limits, and calls the service.
@Component
class EntryBatches {

    private final Identities identities;
    private final RateLimiter limits;
    private final ServiceCalls calls;
    private final JsonMapper json;

    EntryBatches(Identities identities, RateLimiter limits, ServiceCalls calls, JsonMapper json) {
        this.identities = identities;
        this.limits = limits;
        this.calls = calls;
        this.json = json;
    }

    /// Checks the entries and sends those that pass. It blocks until the service has responded.
    ///
    /// @return one for each of the entries
    /// @throws RuntimeException if the service does not respond, or responds with a 5xx status
    List<Outcome> send(PoolKind kind, List<Waiting> batch) {
        Map<Long, Outcome> outcomes = new HashMap<>();
        check(batch, outcomes);
        var permitted = batch.stream().filter(it -> !outcomes.containsKey(it.place())).toList();
        if (!permitted.isEmpty()) {
            var entries =
                    permitted.stream()
                            .map(it -> new Arrived(it.entry().orElseThrow(), it.arrivedAt()))
                            .toList();
            var replies = call(kind, entries).iterator();
            permitted.forEach(it -> outcomes.put(it.place(), replies.next().outcome()));
        }
        return batch.stream().map(it -> Objects.requireNonNull(outcomes.get(it.place()))).toList();
    }

    /// Checks the entries that are sent for the first time. The token of a connected page was
    /// verified when it connected, and is only looked up.
    ///
    /// @param outcomes receives the outcome of each entry that does not pass, by its place in the
    ///   queue
    private void check(List<Waiting> batch, Map<Long, Outcome> outcomes) {
        var fresh = batch.stream().filter(it -> it.repeatedSinceNanos() == null).toList();
        var senders = fresh.parallelStream().map(this::identity).toList().iterator();
        List<Waiting> limited = new ArrayList<>();
        List<Client> clients = new ArrayList<>();
        for (var waiting : fresh) {
            if (!(senders.next() instanceof Identity.Customer customer)) {
                outcomes.put(waiting.place(), new Outcome.Alone(false));
                continue;
            }
            if (!waiting.entry().orElseThrow().fitsBatch()) {
                outcomes.put(waiting.place(), new Outcome.Alone(true));
            }
            if (!waiting.from().hasPermit()) {
                limited.add(waiting);
                clients.add(new Client(customer.id(), waiting.from().address()));
            }
        }
        if (clients.isEmpty()) {
            return;
        }
        var permits = Objects.requireNonNull(limits.acquire(false, clients).block()).iterator();
        for (var waiting : limited) {
            if (permits.next() instanceof Permit.Later(var delay)) {
                outcomes.put(
                        waiting.place(),
                        new Outcome.Refused(
                                GatewayProblem.TOO_MANY_REQUESTS, "Try again later", delay));
            }
        }
    }

    private Identity identity(Waiting waiting) {
        return waiting.entry()
                .map(entry -> identities.verifyNow(entry.token()))
                .orElseGet(Identity.Anonymous::new);
    }

    private List<Reply> call(PoolKind kind, List<Arrived> entries) {
        var batch = json.writeValueAsBytes(Map.of("entries", entries));
        var response =
                Objects.requireNonNull(
                        calls.post(kind.upstream(), kind.batches(), Map.of(), batch).block());
        if (HttpStatusCode.valueOf(response.status()).is5xxServerError()) {
            throw new IllegalStateException(kind.upstream() + " answered " + response.status());
        }
        // An older version of the service does not know this path.
        return response.isOk()
                ? json.readValue(response.body(), Replies.class).replies()
                : Collections.nCopies(entries.size(), new Reply(null, null, null));
    }

    /// Sends an entry that came on a WebSocket to its service as a single HTTP request.
    Mono<Outcome> sendAlone(Entry entry) {
        Map<String, String> headers = new HashMap<>();
        headers.put(HttpHeaders.AUTHORIZATION, "Bearer " + entry.token());
        if (entry.key() != null) {
            headers.put("Idempotency-Key", entry.key());
        }
        if (entry.ticket() != null) {
            headers.put("Queue-Ticket", entry.ticket());
        }
        // A claim has no quantity, and one unit is the default of an entry.
        var body =
                json.writeValueAsBytes(
                        entry.quantity() == 1 ? Map.of() : Map.of("quantity", entry.quantity()));
        return calls.post(entry.kind().upstream(), entry.path(), headers, body)
                .map(EntryBatches::answered);
    }

    private static Outcome answered(ServiceCalls.Response response) {
        var retryAfter = response.retryAfter();
        Map<String, String> headers =
                retryAfter == null ? Map.of() : Map.of(HttpHeaders.RETRY_AFTER, retryAfter);
        return new Outcome.Answered(new EntryResponse(response.status(), headers, response.body()));
    }

    private record Arrived(@JsonUnwrapped Entry entry, Instant arrivedAt) {}

    private record Replies(List<Reply> replies) {}

    /// @param againAfter in milliseconds
    private record Reply(
            @Nullable EntryResponse response,
            @Nullable Long againAfter,
            @Nullable Boolean keepsPlace) {

        Outcome outcome() {
            if (response != null) {
                return new Outcome.Answered(response);
            }
            return againAfter == null
                    ? new Outcome.Alone(true)
                    : new Outcome.Again(
                            Duration.ofMillis(againAfter), !Boolean.FALSE.equals(keepsPlace));
        }
    }
}

package com.winemall.gateway.batching;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.access.Authenticator;
import com.winemall.gateway.access.Identity;
import com.winemall.gateway.access.OpeningFilter;
import com.winemall.gateway.batching.EntryBatchQueue.Waiting;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaExceededException;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.overload.LoadMonitor;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import com.winemall.settings.http.Backpressure;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Accepts sale entries and coupon claims, over HTTP or WebSocket.
@Component
public class EntryService {

    private static final Logger log = LoggerFactory.getLogger(EntryService.class);

    private static final int WAITING_MAX = 30_000;
    private static final int WAITING_PER_ADDRESS = 2_000;
    private static final int WAITING_PER_USER = 20;

    private final Map<PoolKind, EntryBatchQueue> queues = new EnumMap<>(PoolKind.class);
    private final Map<PoolKind, Quota> places = new EnumMap<>(PoolKind.class);
    private final Authenticator authenticator;
    private final OpeningFilter opening;
    private final RateLimiter limits;
    private final ProblemWriter problems;
    private final LoadMonitor load;

    EntryService(
            EntryBatchClient batches,
            Authenticator authenticator,
            OpeningFilter opening,
            RateLimiter limits,
            QuotaFactory quotas,
            ProblemWriter problems,
            LoadMonitor load,
            Clock clock) {
        this.authenticator = authenticator;
        this.opening = opening;
        this.limits = limits;
        this.problems = problems;
        this.load = load;
        for (var kind : PoolKind.values()) {
            queues.put(kind, new EntryBatchQueue(kind, batches, clock));
            places.put(
                    kind,
                    quotas.create(
                            kind.label(), WAITING_MAX, WAITING_PER_ADDRESS, WAITING_PER_USER));
        }
    }

    /// Submits an entry that came on a WebSocket. The arguments have the same meaning as in the
    /// HTTP request for an entry.
    ///
    /// @param token the access token; null for an anonymous visitor
    /// @return a future that always completes with a response
    public CompletableFuture<EntryResponse> enter(
            EntrySource source,
            @Nullable String token,
            String path,
            byte[] body,
            @Nullable String key,
            @Nullable String ticket) {
        var kind = PoolKind.of(path).orElse(null);
        if (token == null) {
            return reject(
                    source, GatewayProblem.UNAUTHENTICATED, Identity.Anonymous.REJECTION_DETAIL);
        }
        if (kind == null || !Entry.isPlain(key) || !Entry.isPlain(ticket)) {
            return reject(
                    source,
                    GatewayProblem.INVALID_REQUEST,
                    "Send the path of an entry or claim, with a valid idempotency key and ticket");
        }
        return add(source, new Entry(kind, kind.poolIn(path), token, body, key, ticket))
                .thenApply(outcome -> response(source, outcome, path));
    }

    private CompletableFuture<EntryResponse> reject(
            EntrySource source, GatewayProblem problem, String detail) {
        return CompletableFuture.completedFuture(
                response(source, new EntryOutcome.Rejected(problem, detail, null), "/"));
    }

    /// Timestamps the entry immediately, but enqueues it only after the token, rate limit and quota
    /// checks.
    CompletableFuture<EntryOutcome> add(EntrySource source, Entry entry) {
        var waiting = Objects.requireNonNull(queues.get(entry.kind())).receive(entry);
        var verified = source.token();
        var caller =
                verified == null
                        ? authenticator.verify(entry.token())
                        : authenticator.recheck(verified);
        caller.flatMap(identity -> check(waiting, identity, source))
                .subscribe(
                        waiting.outcome()::complete, e -> waiting.outcome().complete(rejection(e)));
        return waiting.outcome();
    }

    /// Completes with the rejection, or empty if the entry has joined the queue. The rate limits
    /// also count entries with an invalid token.
    private Mono<EntryOutcome> check(Waiting waiting, Identity identity, EntrySource source) {
        var client =
                new Client(
                        identity instanceof Identity.Customer it ? it.id() : null,
                        source.address());
        var permit =
                source.hasPermit()
                        ? Mono.<Permit>just(new Permit.Granted())
                        : limits.acquire(false, client);
        return permit.flatMap(it ->
                it instanceof Permit.Denied(var delay)
                        ? Mono.just(EntryOutcome.tooMany(delay))
                        : join(waiting, identity, client));
    }

    private Mono<EntryOutcome> join(Waiting waiting, Identity identity, Client client) {
        if (identity instanceof Identity.KeysUnavailable) {
            return Mono.just(EntryOutcome.unavailable());
        }
        var customer = client.customer();
        if (customer == null) {
            return Mono.just(
                    new EntryOutcome.Rejected(
                            GatewayProblem.UNAUTHENTICATED,
                            Identity.InvalidToken.REJECTION_DETAIL,
                            null));
        }
        if (identity instanceof Identity.Customer(var token) && !opening.admits(token)) {
            return Mono.just(
                    new EntryOutcome.Rejected(
                            GatewayProblem.SHOP_NOT_OPEN, OpeningFilter.REJECTION_DETAIL, null));
        }
        if (waiting.entry().isTooLarge()) {
            var detail = "The body, the key or the ticket is too long for an entry";
            return Mono.just(
                    new EntryOutcome.Rejected(GatewayProblem.INVALID_REQUEST, detail, null));
        }
        var lease = Objects.requireNonNull(places.get(waiting.entry().kind())).take(client, 1);
        var _ = waiting.outcome().whenComplete((_, _) -> lease.close());
        waiting.join(customer);
        load.countEntry(client, waiting.outcome());
        return Mono.empty();
    }

    private static EntryOutcome rejection(Throwable failure) {
        if (failure instanceof QuotaExceededException exceeded) {
            return exceeded.isOwnShare()
                    ? EntryOutcome.tooMany(ProblemWriter.RETRY_AFTER)
                    : new EntryOutcome.Shed();
        }
        log.error("entry check failed", failure);
        return EntryOutcome.unavailable();
    }

    /// @param outcome the final outcome of an entry
    EntryResponse response(EntrySource source, EntryOutcome outcome, String path) {
        return switch (outcome) {
            case EntryOutcome.Decided(var response)
                    when response.status() == HttpStatus.SERVICE_UNAVAILABLE.value() ->
                    withHeaders(response, retryAfter(ProblemWriter.RETRY_AFTER));
            case EntryOutcome.Decided(var response) -> response;
            case EntryOutcome.Shed _ ->
                    withHeaders(
                            response(source, EntryOutcome.unavailable(), path),
                            Backpressure.HEADERS);
            case EntryOutcome.Retry _, EntryOutcome.Pending _ ->
                    response(source, EntryOutcome.unavailable(), path);
            case EntryOutcome.Rejected(var problem, var detail, var retryAfter) ->
                    new EntryResponse(
                            problem.status(),
                            retryAfter == null ? Map.of() : retryAfter(retryAfter),
                            new String(
                                    problems.rejection(problem, detail, path, source.address()),
                                    UTF_8));
        };
    }

    private static EntryResponse withHeaders(EntryResponse response, Map<String, String> added) {
        var headers = new HashMap<>(response.headers());
        headers.putAll(added);
        return new EntryResponse(response.status(), headers, response.body());
    }

    private static Map<String, String> retryAfter(Duration wait) {
        return Map.of(HttpHeaders.RETRY_AFTER, ProblemWriter.seconds(wait));
    }

    @PostConstruct
    void start() {
        queues.values().forEach(EntryBatchQueue::start);
    }

    @PreDestroy
    void stop() {
        queues.values().forEach(EntryBatchQueue::stop);
    }
}

package com.winemall.gateway.entries;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.overload.Load;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Accepts all entries to sales and all claims of coupons, whether they come as HTTP requests or on
/// the WebSockets of open pages.
@Component
public class Entries {

    private static final Logger log = LoggerFactory.getLogger(Entries.class);

    private final Map<PoolKind, EntryQueue> queues = new EnumMap<>(PoolKind.class);
    private final EntryBatches batches;
    private final ProblemWriter problems;
    private final Load load;

    Entries(EntryBatches batches, ProblemWriter problems, Load load, Clock clock) {
        this.batches = batches;
        this.problems = problems;
        this.load = load;
        for (var kind : PoolKind.values()) {
            queues.put(kind, new EntryQueue(kind, batches, clock));
        }
    }

    /// Submits an entry that came on the WebSocket of a page. The arguments have the same meaning
    /// as in the HTTP request for an entry.
    ///
    /// @param token null for a visitor who is not logged in
    /// @return completes with a response in any case
    public CompletableFuture<EntryResponse> enter(
            Sender sender,
            @Nullable String token,
            String path,
            int quantity,
            @Nullable String key,
            @Nullable String ticket) {
        if (token == null) {
            return CompletableFuture.completedFuture(
                    response(
                            new Outcome.Refused(
                                    GatewayProblem.UNAUTHENTICATED, "Log in first", null),
                            "/"));
        }
        var entry = Entry.of(path, token, quantity, key, ticket).orElse(null);
        if (entry == null) {
            var detail =
                    "Name the path of an entry or a claim, with a valid quantity, key and ticket";
            return CompletableFuture.completedFuture(
                    response(
                            new Outcome.Refused(GatewayProblem.INVALID_REQUEST, detail, null),
                            "/"));
        }
        return add(entry.kind(), sender, Optional.of(entry))
                .thenCompose(outcome -> unlessAlone(entry, outcome))
                .thenApply(outcome -> response(outcome, entry.path()));
    }

    /// Sends the entry as a single request if it could not be decided in a batch. The entry is
    /// well-formed, so a missing permit means that its token could not be verified: usually it has
    /// expired or was revoked since the page connected.
    private CompletableFuture<Outcome> unlessAlone(Entry entry, Outcome outcome) {
        if (!(outcome instanceof Outcome.Alone(var hasPermit))) {
            return CompletableFuture.completedFuture(outcome);
        }
        if (!hasPermit) {
            return CompletableFuture.completedFuture(
                    new Outcome.Refused(
                            GatewayProblem.UNAUTHENTICATED,
                            "The access token is invalid or expired",
                            null));
        }
        var sent = new CompletableFuture<Outcome>();
        batches.sendAlone(entry)
                .doOnError(e ->
                        log.atWarn()
                                .addKeyValue("reason", e.toString())
                                .log("no response to an entry"))
                .subscribe(sent::complete, _ -> sent.complete(Outcome.unavailable()));
        return sent;
    }

    /// @param entry empty if the request cannot be sent in a batch
    CompletableFuture<Outcome> add(PoolKind kind, Sender sender, Optional<Entry> entry) {
        var outcome = Objects.requireNonNull(queues.get(kind)).add(sender, entry);
        load.countEntry(outcome);
        return outcome;
    }

    /// @param outcome the final outcome of an entry; `Again` and `Alone` are answered with 503
    EntryResponse response(Outcome outcome, String path) {
        return switch (outcome) {
            case Outcome.Answered(var response)
                    when response.status() != HttpStatus.SERVICE_UNAVAILABLE.value() ->
                    response;
            case Outcome.Answered _, Outcome.Again _, Outcome.Alone _ ->
                    response(Outcome.unavailable(), path);
            case Outcome.Refused(var problem, var detail, var retryAfter) ->
                    new EntryResponse(
                            problem.status(),
                            retryAfter == null
                                    ? Map.of()
                                    : Map.of(
                                            HttpHeaders.RETRY_AFTER,
                                            ProblemWriter.seconds(retryAfter)),
                            new String(problems.document(problem, detail, path), UTF_8));
        };
    }

    @PostConstruct
    void start() {
        queues.values().forEach(EntryQueue::start);
    }

    @PreDestroy
    void stop() {
        queues.values().forEach(EntryQueue::stop);
    }
}

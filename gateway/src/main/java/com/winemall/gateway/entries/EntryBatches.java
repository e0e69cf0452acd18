package com.winemall.gateway.entries;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.entries.EntryQueue.Waiting;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Client;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.routing.LoadBalancer;
import com.winemall.gateway.routing.RoutingSettings;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.tokens.RehearsalToken;
import com.winemall.tokens.TokenDecoder;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import tools.jackson.databind.json.JsonMapper;

/// Does for many entries at once what the routes do for one request: verifies the tokens, applies
/// the rate limits, and calls order-service.
@Component
class EntryBatches {

    static final Upstream UPSTREAM =
            new Upstream(UpstreamService.ORDER_SERVICE, TimeoutProfile.ENTRY);

    /// An address for documentation (RFC 5737), so that a rehearsal uses up no customer's limit.
    private static final InetAddress REHEARSAL_ADDRESS = InetAddress.ofLiteral("192.0.2.0");

    private static final int REHEARSED_PER_CONNECTION = 20;

    private final TokenDecoder tokens;
    private final RehearsalToken rehearsal;
    private final RateLimiter limits;
    private final LoadBalancer instances;
    private final HttpClient http;
    private final JsonMapper json;
    private final Duration timeout;
    private final AtomicInteger calls = new AtomicInteger();

    EntryBatches(
            TokenDecoder tokens,
            RehearsalToken rehearsal,
            RateLimiter limits,
            LoadBalancer instances,
            HttpClient http,
            JsonMapper json,
            RoutingSettings settings) {
        this.tokens = tokens;
        this.rehearsal = rehearsal;
        this.limits = limits;
        this.instances = instances;
        this.http =
                http.headers(headers ->
                        headers.set(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE));
        this.json = json;
        this.timeout = settings.timeout(UPSTREAM.profile());
    }

    /// How long order-service may take for a batch.
    Duration timeout() {
        return timeout;
    }

    /// Blocks.
    ///
    /// @return one for each of the entries
    /// @throws RuntimeException if order-service does not respond, or with an error of its own
    List<Outcome> send(List<Waiting> batch) {
        Map<Long, Outcome> outcomes = new HashMap<>();
        var permitted = permitted(batch, outcomes);
        if (!permitted.isEmpty()) {
            var replies =
                    call(permitted.stream().flatMap(it -> it.entry().stream()).toList()).iterator();
            permitted.forEach(it -> outcomes.put(it.place(), replies.next().outcome()));
        }
        return batch.stream()
                .map(it -> outcomes.getOrDefault(it.place(), new Outcome.Alone(false)))
                .toList();
    }

    /// The entries with a valid token and within their limits, in their order.
    ///
    /// @param outcomes gets those of the entries beyond their limits, by their places
    private List<Waiting> permitted(List<Waiting> batch, Map<Long, Outcome> outcomes) {
        List<Waiting> permitted =
                new ArrayList<>(batch.stream().filter(it -> it.attempt() > 1).toList());
        var verified =
                batch.parallelStream()
                        .filter(it -> it.attempt() == 1)
                        .map(this::verified)
                        .flatMap(Optional::stream)
                        .toList();
        if (verified.isEmpty()) {
            return permitted;
        }
        var clients = verified.stream().map(Verified::client).toList();
        var permits = Objects.requireNonNull(limits.acquire(false, clients).block()).iterator();
        for (var it : verified) {
            var permit = permits.next();
            switch (it.isRehearsal() ? new Permit.Granted() : permit) {
                case Permit.Granted _ -> permitted.add(it.waiting());
                case Permit.Later(var delay) ->
                        outcomes.put(it.waiting().place(), new Outcome.TooManyRequests(delay));
                case Permit.AccountClosed _ ->
                        outcomes.put(it.waiting().place(), new Outcome.Alone(false));
            }
        }
        return permitted;
    }

    /// Empty if the entry goes alone, where it is told what is wrong with its token.
    private Optional<Verified> verified(Waiting waiting) {
        try {
            return waiting.entry()
                    .map(entry -> new Verified(waiting, clientOf(waiting.request(), entry)));
        } catch (JwtException _) {
            return Optional.empty();
        }
    }

    /// @throws JwtException if the token is invalid, or cannot be verified now
    private Client clientOf(ServerHttpRequest request, Entry entry) {
        return entry.rehearsal()
                ? new Client(rehearsal.verify().getSubject(), REHEARSAL_ADDRESS)
                : Client.of(request, tokens.decode(entry.token()).getSubject());
    }

    private List<Reply> call(List<Entry> entries) {
        var batch = json.writeValueAsBytes(Map.of("entries", entries));
        // In a cluster each new connection may lead to another instance, and all have to rehearse.
        var client =
                entries.getFirst().rehearsal()
                                && calls.incrementAndGet() % REHEARSED_PER_CONNECTION == 0
                        ? http.keepAlive(false)
                        : http;
        var response =
                Objects.requireNonNull(
                        instances.call(UPSTREAM, address -> post(client, address, batch)).block());
        if (response.status().is5xxServerError()) {
            throw new IllegalStateException("order-service answered " + response.status());
        }
        // An older order-service does not know batches.
        return response.status().is2xxSuccessful()
                ? json.readValue(response.body(), Replies.class).replies()
                : Collections.nCopies(entries.size(), new Reply(null, null));
    }

    private Mono<Received> post(HttpClient client, URI address, byte[] batch) {
        return client.post()
                .uri(address + "/entry-batches")
                .send((_, out) -> out.sendByteArray(Mono.just(batch)))
                .responseSingle((response, body) ->
                        body.asString(UTF_8)
                                .defaultIfEmpty("")
                                .map(text ->
                                        new Received(
                                                HttpStatusCode.valueOf(response.status().code()),
                                                text)))
                .timeout(timeout);
    }

    private record Verified(Waiting waiting, Client client) {

        boolean isRehearsal() {
            return waiting.entry().filter(Entry::rehearsal).isPresent();
        }
    }

    private record Received(HttpStatusCode status, String body) {}

    private record Replies(List<Reply> replies) {}

    /// @param againAfter in milliseconds
    private record Reply(Outcome.@Nullable Response response, @Nullable Long againAfter) {

        Outcome outcome() {
            if (response != null) {
                return response;
            }
            return againAfter == null
                    ? new Outcome.Alone(true)
                    : new Outcome.Again(Duration.ofMillis(againAfter));
        }
    }
}

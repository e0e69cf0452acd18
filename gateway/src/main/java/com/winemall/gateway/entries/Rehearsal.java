package com.winemall.gateway.entries;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.routing.LoadBalancer;
import com.winemall.tokens.RehearsalToken;
import jakarta.annotation.PreDestroy;
import jakarta.validation.constraints.Min;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import tools.jackson.databind.json.JsonMapper;

/// Sends entries to this instance's own port in the minutes before a sale event starts, so that the
/// JVMs of the gateway and of order-service have compiled their path when the crowd comes (ADR 51).
@Component
class Rehearsal {

    private static final Logger log = LoggerFactory.getLogger(Rehearsal.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /// The JVM drops compiled code that has not run for long.
    private static final Duration GOOD_FOR = Duration.ofHours(1);

    /// After so many entries order-service is asked whether there is still time.
    private static final int ROUND = 500;

    private static final int AT_ONCE = 32;
    private static final byte[] BODY = "{\"quantity\":1}".getBytes(UTF_8);
    private static final Set<Integer> ADMITTED_OR_SOLD_OUT =
            Set.of(HttpStatus.CREATED.value(), HttpStatus.CONFLICT.value());

    private final int entries;
    private final String host;
    private final RehearsalToken token;
    private final LoadBalancer instances;
    private final HttpClient http;
    private final JsonMapper json;
    private final Thread thread = Thread.ofVirtual().name("rehearsal").unstarted(this::run);
    private volatile int port;

    /// @param entries of one rehearsal; 0 for none
    @Validated
    @ConfigurationProperties("winemall.rehearsal")
    record RehearsalSettings(@DefaultValue("20000") @Min(0) int entries) {}

    Rehearsal(
            RehearsalSettings settings,
            ServerProperties server,
            RehearsalToken token,
            LoadBalancer instances,
            HttpClient http,
            JsonMapper json) {
        var address = server.getAddress();
        this.entries = settings.entries();
        this.host =
                (address == null || address.isAnyLocalAddress()
                                ? InetAddress.getLoopbackAddress()
                                : address)
                        .getHostAddress();
        this.token = token;
        this.instances = instances;
        this.http = http;
        this.json = json;
    }

    /// A server for management has a namespace.
    @EventListener
    void start(WebServerInitializedEvent started) {
        if (entries > 0 && started.getApplicationContext().getServerNamespace() == null) {
            port = started.getWebServer().getPort();
            thread.start();
        }
    }

    @PreDestroy
    void stop() {
        thread.interrupt();
    }

    private void run() {
        try {
            while (!thread.isInterrupted()) {
                Thread.sleep(rehearse() ? GOOD_FOR : POLL_INTERVAL);
            }
        } catch (InterruptedException _) {
            thread.interrupt();
        }
    }

    /// @return false if it is not the time, or no longer
    private boolean rehearse() {
        long began = System.nanoTime();
        int sent = 0;
        for (var event = due(); event.isPresent() && sent < entries; event = due()) {
            try {
                send(event.get());
            } catch (RuntimeException e) {
                log.atWarn()
                        .addKeyValue("reason", e.toString())
                        .log("rehearsal of entries failed; will be retried");
                return false;
            }
            sent += ROUND;
        }
        if (sent > 0) {
            log.atInfo()
                    .addKeyValue("entries", sent)
                    .addKeyValue("seconds", Duration.ofNanos(System.nanoTime() - began).toSeconds())
                    .log("entries rehearsed");
        }
        return sent >= entries;
    }

    /// The id of the event to rehearse for.
    private Optional<String> due() {
        return instances
                .call(
                        EntryBatches.UPSTREAM,
                        address ->
                                http.get()
                                        .uri(address + "/entry-batches/rehearsal")
                                        .responseContent()
                                        .aggregate()
                                        .asString(UTF_8)
                                        .timeout(TIMEOUT))
                .mapNotNull(answer -> json.readTree(answer).path("eventId").stringValue(null))
                .onErrorResume(failure -> {
                    log.atDebug().setCause(failure).log("not known whether a rehearsal is due");
                    return Mono.empty();
                })
                .blockOptional();
    }

    private void send(String event) {
        var request =
                http.host(host)
                        .port(port)
                        .headers(headers ->
                                headers.set(HttpHeaders.AUTHORIZATION, "Bearer " + token.value())
                                        .set(
                                                HttpHeaders.CONTENT_TYPE,
                                                MediaType.APPLICATION_JSON_VALUE)
                                        .set("Idempotency-Key", event))
                        .post()
                        .uri("/api/events/" + event + "/entries")
                        .send((_, out) -> out.sendByteArray(Mono.just(BODY)))
                        .responseSingle(
                                (response, body) -> body.then(Mono.just(response.status().code())));
        Flux.range(0, ROUND)
                .flatMap(_ -> request, AT_ONCE)
                .doOnNext(Rehearsal::requireDecided)
                .blockLast(TIMEOUT);
    }

    private static void requireDecided(int status) {
        if (!ADMITTED_OR_SOLD_OUT.contains(status)) {
            throw new IllegalStateException("an entry was answered " + status);
        }
    }
}

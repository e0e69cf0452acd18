package com.winemall.orchestrator.deadletters;

import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.HttpTimeouts;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/// Calls the services with the operator's own token.
@Component
class DeadLetterClient {

    private static final Logger log = LoggerFactory.getLogger(DeadLetterClient.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final String PATH = "/dead-letters";

    private final RestClient http;

    DeadLetterClient(RestClient.Builder builder) {
        var timeouts = new HttpTimeouts(CONNECT_TIMEOUT, READ_TIMEOUT);
        this.http = builder.requestFactory(timeouts.requests()).build();
    }

    /// @param query begins with a question mark
    /// @return the response, an error included; empty if there is none
    Optional<ResponseEntity<String>> get(Instances service, String query, String authorization) {
        return call(
                service,
                address ->
                        http.get()
                                .uri(URI.create(address + PATH + query))
                                .header(HttpHeaders.AUTHORIZATION, authorization)
                                .retrieve()
                                .toEntity(String.class));
    }

    /// @param decision `redrive` or `discard`
    Optional<ResponseEntity<String>> decide(
            Instances service,
            String id,
            String decision,
            @Nullable String body,
            String authorization) {
        return call(
                service,
                address ->
                        http.post()
                                .uri(address + PATH + "/{id}/{decision}", id, decision)
                                .header(HttpHeaders.AUTHORIZATION, authorization)
                                .contentType(MediaType.APPLICATION_JSON)
                                .body(body == null ? "" : body)
                                .retrieve()
                                .toEntity(String.class));
    }

    private static Optional<ResponseEntity<String>> call(
            Instances service, Function<URI, ResponseEntity<String>> request) {
        try {
            return Optional.of(service.ask(request));
        } catch (RestClientResponseException e) {
            return Optional.of(
                    ResponseEntity.status(e.getStatusCode()).body(e.getResponseBodyAsString()));
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("target", service)
                    .addKeyValue("reason", e.toString())
                    .log("dead letters not read");
            return Optional.empty();
        }
    }
}

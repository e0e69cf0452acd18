package com.winemall.pages;

import static com.webauthn4j.WebAuthnManager.createNonStrictWebAuthnManager;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.webauthn4j.credential.CredentialRecord;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.util.Base64UrlUtil;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import tools.jackson.databind.JsonNode;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/// The calls of [FakeShop] for one passkey. The browser's answers are verified by the same library
/// as in user-service.
final class FakePasskeys {

    private static final String OWN = "/api/users/me/passkeys";
    private static final String CHALLENGE = "a challenge of the fake shop";
    private static final String HOST = "localhost";

    private volatile CredentialRecord stored;
    private volatile List<Map<String, String>> listed = List.of();

    void reset() {
        stored = null;
        listed = List.of();
    }

    RouterFunction<ServerResponse> routes(Supplier<Mono<ServerResponse>> session) {
        var options =
                Map.of(
                        "challenge",
                        CHALLENGE,
                        "rpId",
                        HOST,
                        "userHandle",
                        "a2lt",
                        "algorithms",
                        List.of(-7, -257));
        return RouterFunctions.route()
                .GET(OWN, _ -> ServerResponse.ok().bodyValue(listed))
                .POST(OWN + "/challenge", _ -> ServerResponse.ok().bodyValue(options))
                .POST(OWN, request -> request.bodyToMono(JsonNode.class).flatMap(this::add))
                .DELETE(
                        OWN + "/{id}",
                        _ -> {
                            reset();
                            return ServerResponse.noContent().build();
                        })
                .POST(
                        "/api/session/passkey/challenge",
                        _ ->
                                ServerResponse.ok()
                                        .bodyValue(Map.of("challenge", CHALLENGE, "rpId", HOST)))
                .POST(
                        "/api/session/passkey",
                        request ->
                                request.bodyToMono(JsonNode.class)
                                        .doOnNext(this::verify)
                                        .flatMap(_ -> session.get()))
                .build();
    }

    private Mono<ServerResponse> add(JsonNode body) {
        var request =
                new RegistrationRequest(
                        bytes(body, "attestationObject"), bytes(body, "clientDataJSON"));
        var verified =
                createNonStrictWebAuthnManager()
                        .verify(request, new RegistrationParameters(server(), null, true));
        stored = new CredentialRecordImpl(verified.getAttestationObject(), null, null, null);
        var id = Base64UrlUtil.encodeToString(stored.getAttestedCredentialData().getCredentialId());
        listed =
                List.of(
                        Map.of(
                                "id",
                                UUID.randomUUID().toString(),
                                "credentialId",
                                id,
                                "name",
                                body.get("name").asString(),
                                "createdAt",
                                "2026-01-01T00:00:00Z"));
        return ServerResponse.status(201).bodyValue(listed.getFirst());
    }

    private void verify(JsonNode body) {
        assertThat(body.get("userHandle").asString()).isEqualTo("a2lt");
        assertThat(body.get("credentialId").asString())
                .isEqualTo(listed.getFirst().get("credentialId"));
        var request =
                new AuthenticationRequest(
                        bytes(body, "credentialId"),
                        bytes(body, "authenticatorData"),
                        bytes(body, "clientDataJSON"),
                        bytes(body, "signature"));
        createNonStrictWebAuthnManager()
                .verify(request, new AuthenticationParameters(server(), stored, null, true));
    }

    private static ServerProperty server() {
        return ServerProperty.builder()
                .originPredicate(origin -> HOST.equals(origin.getHost()))
                .rpId(HOST)
                .challenge(new DefaultChallenge(CHALLENGE.getBytes(UTF_8)))
                .build();
    }

    private static byte[] bytes(JsonNode body, String field) {
        return Base64.getUrlDecoder().decode(body.get(field).asString());
    }
}

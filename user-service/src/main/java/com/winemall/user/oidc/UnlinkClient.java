package com.winemall.user.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.winemall.starter.secret.Secret;
import com.winemall.user.secret.KeyCipher;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.util.MultiValueMap;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Ends a person's link to the shop at one provider, so that the provider no longer lists the shop
/// among the person's services. Kakao has an endpoint of its own for this. Any other provider is
/// asked to revoke its refresh token (RFC 7009).
public final class UnlinkClient {

    /// Kakao's error code for a person who is not linked to the app.
    private static final int KAKAO_NOT_LINKED = -101;

    private final Provider provider;
    private final ClientRegistration registration;
    private final RestClient http;
    private final KeyCipher cipher;

    UnlinkClient(
            Provider provider, ClientRegistration registration, RestClient http, KeyCipher cipher) {
        this.provider = provider;
        this.registration = registration;
        this.http = http;
        this.cipher = cipher;
    }

    /// Encrypts a refresh token for [#unlink].
    ///
    /// @return null if the token would be of no use for that, and must not be kept
    @Nullable String seal(String subject, String refreshToken) {
        boolean isNeeded = !provider.isKakao() && revocationUri() != null;
        return isNeeded
                ? Base64.getEncoder()
                        .encodeToString(cipher.encrypt(subject, refreshToken.getBytes(UTF_8)))
                : null;
    }

    /// Ends the link. A repeated call does no harm.
    ///
    /// @param sealedToken the encrypted token from the person's last [Identity]
    public Result unlink(String subject, @Nullable String sealedToken) {
        try {
            if (provider.isKakao()) {
                return atKakao(subject);
            }
            if (sealedToken == null) {
                return new Result.NotPossible("the shop has no token of this link");
            }
            var token =
                    new String(
                            cipher.decrypt(subject, Base64.getDecoder().decode(sealedToken)),
                            UTF_8);
            return revoke(token);
        } catch (RestClientException | JacksonException e) {
            return new Result.Failed(e.getClass().getSimpleName());
        }
    }

    /// Kakao's tokens expire two months after a login, so the app's admin key is used instead.
    private Result atKakao(String subject) {
        var key = Secret.valueOf(provider.adminKey());
        if (key == null || key.isBlank()) {
            return new Result.Failed("winemall.login.providers.kakao.admin-key is not set");
        }
        // The endpoint is served by the same host as the user info.
        var api = requireNonNull(registration.getProviderDetails().getUserInfoEndpoint().getUri());
        var response =
                post(
                        URI.create(api).resolve("/v1/user/unlink"),
                        Map.of("target_id_type", "user_id", "target_id", subject),
                        headers -> headers.set(HttpHeaders.AUTHORIZATION, "KakaoAK " + key));
        return response.isSuccess() || response.field("code").asInt(0) == KAKAO_NOT_LINKED
                ? new Result.Ended()
                : response.failure();
    }

    private Result revoke(String refreshToken) {
        var uri = revocationUri();
        if (uri == null) {
            return new Result.NotPossible("the provider revokes no tokens");
        }
        var response =
                postAsClient(
                        uri, Map.of("token", refreshToken, "token_type_hint", "refresh_token"));
        return response.isSuccess() ? new Result.Ended() : response.failure();
    }

    /// Naver documents this endpoint only for OAuth 2.0, beside its OpenID Connect endpoints.
    private @Nullable URI revocationUri() {
        if (provider.isNaver()) {
            return URI.create(provider.issuer()).resolve("/oauth2.0/revoke");
        }
        var metadata = registration.getProviderDetails().getConfigurationMetadata();
        return metadata.get("revocation_endpoint") instanceof String uri ? URI.create(uri) : null;
    }

    private Response postAsClient(URI uri, Map<String, String> form) {
        var secret = provider.clientSecret().value();
        if (ClientAuthenticationMethod.CLIENT_SECRET_BASIC.equals(
                registration.getClientAuthenticationMethod())) {
            return post(
                    uri,
                    form,
                    headers ->
                            headers.setBasicAuth(
                                    URLEncoder.encode(provider.clientId(), UTF_8),
                                    URLEncoder.encode(secret, UTF_8)));
        }
        var withClient = new HashMap<>(form);
        withClient.put("client_id", provider.clientId());
        withClient.put("client_secret", secret);
        return post(uri, withClient, _ -> {});
    }

    private Response post(URI uri, Map<String, String> form, Consumer<HttpHeaders> headers) {
        return http.post()
                .uri(uri)
                .headers(headers)
                .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                .body(MultiValueMap.fromSingleValue(form))
                .exchangeForRequiredValue((_, response) ->
                        new Response(
                                response.getStatusCode().value(),
                                new String(response.getBody().readAllBytes(), UTF_8)));
    }

    private record Response(int status, String body) {

        boolean isSuccess() {
            return status / 100 == 2;
        }

        JsonNode field(String name) {
            return JsonMapper.shared().readTree(body).path(name);
        }

        /// The body is left out, because it may contain a token.
        Result failure() {
            return new Result.Failed("the provider responded with status " + status);
        }
    }

    public sealed interface Result {

        /// The provider has no such link any more.
        record Ended() implements Result {}

        /// The shop has no means to end this link. Only the person can, on the provider's pages.
        record NotPossible(String reason) implements Result {}

        /// Another attempt may succeed.
        record Failed(String reason) implements Result {}
    }
}

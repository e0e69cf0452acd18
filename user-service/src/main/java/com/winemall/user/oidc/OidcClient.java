package com.winemall.user.oidc;

import static java.util.Objects.requireNonNull;

import com.winemall.settings.installation.ShopUrl;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.HttpTimeouts;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.secret.KeyCipher;
import com.winemall.user.secret.RandomToken;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenDecoderFactory;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserService;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.client.userinfo.DefaultOAuth2UserService;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.core.oidc.StandardClaimAccessor;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.util.MultiValueMap;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestTemplate;

/// The authorization code flow at one provider. Spring Security checks the state, the ID token's
/// signature, issuer, audience, times and nonce, and that the user info is about the same person.
/// Of the provider's tokens, only the one that [UnlinkClient] needs is kept.
@SuppressWarnings("removal") // Spring Security 7.2 needs a RestTemplate for user info and keys.
public final class OidcClient {

    private static final Logger log = LoggerFactory.getLogger(OidcClient.class);

    /// The timeouts are short, because a login takes three requests (code, keys and user info) and
    /// the gateway waits for only 10 s.
    private static final HttpTimeouts TIMEOUTS =
            new HttpTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(3));

    private final Provider provider;
    private final ClientRegistration registration;
    private final UnlinkClient unlinker;
    private final OidcAuthorizationCodeAuthenticationProvider authentication;

    /// Reads the provider's discovery document.
    ///
    /// @throws ProblemException `PROVIDER_UNAVAILABLE`
    OidcClient(Provider provider, ShopUrl shop, KeyCipher cipher) {
        var http = new RestTemplate(TIMEOUTS.requests());
        this.provider = provider;
        // Each provider has its own redirect URI, so that one cannot get another's code (RFC 9700,
        // 4.4).
        this.registration = discover(provider, shop.base() + "/login/" + provider.id(), http);
        this.unlinker = new UnlinkClient(provider, registration, RestClient.create(http), cipher);
        this.authentication =
                new OidcAuthorizationCodeAuthenticationProvider(
                        tokens(http), users(provider, http));
        var idTokens = idTokens(registration, http);
        authentication.setJwtDecoderFactory(_ -> idTokens);
    }

    private static ClientRegistration discover(
            Provider provider, String redirectUri, RestTemplate http) {
        var uri = provider.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration";
        try {
            var document =
                    RestClient.create(http)
                            .get()
                            .uri(uri)
                            .retrieve()
                            .body(new ParameterizedTypeReference<Map<String, Object>>() {});
            if (document == null || !provider.issuer().equals(document.get("issuer"))) {
                throw new IllegalArgumentException("the document is about another issuer");
            }
            return ClientRegistrations.fromOidcConfiguration(document)
                    .registrationId(provider.id())
                    .clientId(provider.clientId())
                    .clientSecret(provider.clientSecret().value())
                    .scope(provider.scopes())
                    .redirectUri(redirectUri)
                    .build();
        } catch (RestClientException | IllegalArgumentException e) {
            log.atWarn()
                    .addKeyValue("provider", provider.id())
                    .addKeyValue("reason", e.getMessage())
                    .log("discovery of login provider failed");
            throw new ProblemException(
                    UserProblem.PROVIDER_UNAVAILABLE, "Try again, or log in with a password");
        }
    }

    private RestClientAuthorizationCodeTokenResponseClient tokens(RestTemplate http) {
        var tokens = new RestClientAuthorizationCodeTokenResponseClient();
        var converting =
                new RestTemplate(
                        List.of(
                                new FormHttpMessageConverter(),
                                new OAuth2AccessTokenResponseHttpMessageConverter()));
        converting.setRequestFactory(http.getRequestFactory());
        converting.setErrorHandler(new OAuth2ErrorResponseErrorHandler());
        tokens.setRestClient(RestClient.create(converting));
        if (provider.isNaver()) {
            tokens.addParametersConverter(grant -> {
                var state = grant.getAuthorizationExchange().getAuthorizationRequest().getState();
                return MultiValueMap.fromSingleValue(Map.of("state", requireNonNull(state)));
            });
        }
        return tokens;
    }

    private static OidcUserService users(Provider provider, RestTemplate http) {
        var userInfo = new DefaultOAuth2UserService();
        userInfo.setRestOperations(http);
        var users = new OidcUserService();
        users.setOauth2UserService(userInfo);
        if (provider.isNaver()) {
            users.setRetrieveUserInfo(_ -> false);
        }
        return users;
    }

    private static JwtDecoder idTokens(ClientRegistration registration, RestTemplate http) {
        var keys = requireNonNull(registration.getProviderDetails().getJwkSetUri());
        var decoder = NimbusJwtDecoder.withJwkSetUri(keys).restOperations(http).build();
        decoder.setJwtValidator(new OidcIdTokenValidator(registration));
        decoder.setClaimSetConverter(OidcIdTokenDecoderFactory.createDefaultClaimTypeConverter());
        return decoder;
    }

    public UnlinkClient unlinker() {
        return unlinker;
    }

    public Authorization begin() {
        var state = RandomToken.next();
        var nonce = RandomToken.next();
        var verifier = RandomToken.next();
        var url = request(state, nonce, verifier).getAuthorizationRequestUri();
        return new Authorization(provider.id(), new Secret(url), state, nonce, verifier);
    }

    /// @param state the OAuth state from the callback
    /// @throws ProblemException `PROVIDER_LOGIN_FAILED`
    public Identity finish(Authorization authorization, Secret state, Secret code) {
        var exchange =
                new OAuth2AuthorizationExchange(
                        request(
                                authorization.state(),
                                authorization.nonce(),
                                authorization.verifier()),
                        OAuth2AuthorizationResponse.success(code.value())
                                .state(state.value())
                                .redirectUri(requireNonNull(registration.getRedirectUri()))
                                .build());
        try {
            var login = new OAuth2LoginAuthenticationToken(registration, exchange);
            var authenticated =
                    (OAuth2LoginAuthenticationToken)
                            requireNonNull(authentication.authenticate(login));
            return identityOf(
                    (OidcUser) requireNonNull(authenticated.getPrincipal()),
                    authenticated.getRefreshToken());
        } catch (OAuth2AuthenticationException e) {
            // The error's description is not logged, because it may contain the user's claims.
            log.atWarn()
                    .addKeyValue("provider", provider.id())
                    .addKeyValue("reason", e.getError().getErrorCode())
                    .log("login at provider failed");
            throw new ProblemException(UserProblem.PROVIDER_LOGIN_FAILED, "Begin the login again");
        }
    }

    private OAuth2AuthorizationRequest request(Secret state, Secret nonce, Secret verifier) {
        var request =
                OAuth2AuthorizationRequest.authorizationCode()
                        .authorizationUri(
                                requireNonNull(
                                        registration.getProviderDetails().getAuthorizationUri()))
                        .clientId(provider.clientId())
                        .redirectUri(registration.getRedirectUri())
                        .scopes(Set.copyOf(provider.scopes()))
                        .state(state.value())
                        .attributes(it -> it.put("code_verifier", verifier.value()))
                        .additionalParameters(it -> {
                            it.put("code_challenge", hash(verifier));
                            it.put("code_challenge_method", "S256");
                        });
        if (!provider.isNaver()) {
            request.attributes(it -> it.put("nonce", nonce.value()))
                    .additionalParameters(it -> it.put("nonce", hash(nonce)));
        }
        return request.build();
    }

    private static String hash(Secret secret) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(secret.value()));
    }

    /// The address and its verification flag are taken from the same source. The user info is
    /// preferred, because Kakao sends the flag only there.
    private Identity identityOf(OidcUser user, @Nullable OAuth2RefreshToken refreshToken) {
        var subject = requireNonNull(user.getIdToken().getSubject());
        var info = user.getUserInfo();
        StandardClaimAccessor email =
                info != null && info.getEmail() != null ? info : user.getIdToken();
        return new Identity(
                provider.id(),
                provider.issuer(),
                subject,
                user.getFullName() == null ? user.getNickName() : user.getFullName(),
                email.getEmail(),
                provider.trustEmail() && Boolean.TRUE.equals(email.getEmailVerified()),
                refreshToken == null ? null : unlinker.seal(subject, refreshToken.getTokenValue()));
    }
}

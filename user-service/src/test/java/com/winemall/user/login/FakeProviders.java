package com.winemall.user.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;
import tools.jackson.databind.json.JsonMapper;

/// Kakao and Naver as their guides for developers describe them: the client's secret in the form,
/// PKCE, and a code that counts once. Under `/naver` the token request needs the state, the ID
/// token has no nonce, the profile has a form of its own, and tokens are revoked at
/// `/oauth2.0/revoke`, which its discovery document need not name. Any other path is like Kakao.
public final class FakeProviders implements AutoCloseable {

    static final String CLIENT_ID = "shop";
    static final String CLIENT_SECRET = "the-shops-secret";

    static final String ADMIN_KEY = "the-apps-admin-key";
    private static final RSAKey KEY = newKey();

    private final HttpServer server;
    private final Map<String, Grant> codes = new ConcurrentHashMap<>();
    private final Map<String, Person> accessTokens = new ConcurrentHashMap<>();

    private final Map<String, Person> refreshTokens = new ConcurrentHashMap<>();

    /// The subjects whose links the shop has ended.
    final Set<String> unlinked = ConcurrentHashMap.newKeySet();

    /// The subjects for which Kakao responds to the next request to unlink with an error.
    final Set<String> failing = ConcurrentHashMap.newKeySet();

    FakeProviders() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::respond);
        server.start();
    }

    static RSAKey newKey() {
        try {
            return new RSAKeyGenerator(2048).keyID("1").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    String issuer(String provider) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + provider;
    }

    /// The person logs in on the page at `url`.
    ///
    /// @return what the browser brings back
    Map<String, String> logIn(String url, Person person) {
        var request = Browser.query(url);
        var code = UUID.randomUUID().toString();
        codes.put(code, new Grant(request, person));
        return Map.of("code", code, "state", request.get("state"));
    }

    private void respond(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath().split("/", 3);
        var body =
                switch (path[2]) {
                    case ".well-known/openid-configuration" -> discovery(path[1]);
                    case "jwks" -> new JWKSet(KEY).toJSONObject();
                    case "token" -> token(path[1], formOf(exchange));
                    case "revoke" -> revoke(formOf(exchange));
                    case "user/unlink" -> unlinkAtKakao(exchange);
                    default -> userInfo(path[1], exchange);
                };
        var bytes = JsonMapper.shared().writeValueAsBytes(body);
        exchange.getResponseHeaders().set("Content-Type", "application/json;charset=utf-8");
        exchange.sendResponseHeaders(body.containsKey("error") ? 400 : 200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private Map<String, Object> discovery(String provider) {
        var issuer = issuer(provider);
        var document =
                new HashMap<String, Object>(
                        Map.of(
                                "issuer",
                                provider.equals("impostor") ? issuer("kakao") : issuer,
                                "authorization_endpoint",
                                issuer + "/authorize",
                                "token_endpoint",
                                issuer + "/token",
                                "userinfo_endpoint",
                                issuer + "/userinfo",
                                "jwks_uri",
                                issuer + "/jwks",
                                "token_endpoint_auth_methods_supported",
                                List.of("client_secret_post"),
                                "subject_types_supported",
                                List.of("public"),
                                "id_token_signing_alg_values_supported",
                                List.of("RS256"),
                                "response_types_supported",
                                List.of("code"),
                                "code_challenge_methods_supported",
                                List.of("S256")));
        if (!provider.equals("naver")) {
            document.put("revocation_endpoint", issuer + "/revoke");
        }
        return document;
    }

    private static Map<String, String> formOf(HttpExchange exchange) throws IOException {
        return Browser.query("?" + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    }

    private Map<String, Object> unlinkAtKakao(HttpExchange exchange) throws IOException {
        var form = formOf(exchange);
        if (!("KakaoAK " + ADMIN_KEY).equals(exchange.getRequestHeaders().getFirst("Authorization"))
                || !"user_id".equals(form.get("target_id_type"))
                || failing.remove(form.get("target_id"))) {
            return Map.of("error", "refused", "code", -1);
        }
        unlinked.add(form.get("target_id"));
        return Map.of("id", form.get("target_id"));
    }

    private Map<String, Object> revoke(Map<String, String> form) {
        if (!CLIENT_SECRET.equals(form.get("client_secret"))) {
            return Map.of("error", "invalid_client");
        }
        unlinked.add(refreshTokens.remove(form.get("token")).subject);
        return Map.of();
    }

    private Map<String, Object> token(String provider, Map<String, String> form)
            throws IOException {
        if (!CLIENT_SECRET.equals(form.get("client_secret"))) {
            return Map.of("error", "invalid_client");
        }
        return "authorization_code".equals(form.get("grant_type"))
                ? exchangeCode(provider, form)
                : Map.of("error", "unsupported_grant_type");
    }

    private static String issue(Map<String, Person> tokens, Person person) {
        var token = UUID.randomUUID().toString();
        tokens.put(token, person);
        return token;
    }

    private Map<String, Object> exchangeCode(String provider, Map<String, String> form)
            throws IOException {
        var grant = codes.remove(form.get("code"));
        var challenge =
                CodeChallenge.compute(
                        CodeChallengeMethod.S256, new CodeVerifier(form.get("code_verifier")));
        boolean isNaver = provider.equals("naver");
        if (grant == null
                || !challenge.getValue().equals(grant.request().get("code_challenge"))
                || !grant.request().get("redirect_uri").equals(form.get("redirect_uri"))
                || (isNaver && !grant.request().get("state").equals(form.get("state")))) {
            return Map.of("error", "invalid_grant");
        }

        var claims =
                new JWTClaimsSet.Builder()
                        .issuer(issuer(provider))
                        .audience(CLIENT_ID)
                        .subject(grant.person().subject)
                        .claim("iat", Instant.now().getEpochSecond())
                        .claim("exp", Instant.now().plusSeconds(300).getEpochSecond())
                        .claim("nonce", isNaver ? null : grant.request().get("nonce"));
        grant.person().idToken.forEach(claims::claim);
        return Map.of(
                "token_type",
                "bearer",
                "access_token",
                issue(accessTokens, grant.person()),
                "refresh_token",
                issue(refreshTokens, grant.person()),
                "expires_in",
                3600,
                "id_token",
                signed(claims.build(), grant.person().key));
    }

    private static String signed(JWTClaimsSet claims, RSAKey key) throws IOException {
        var token =
                new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("1").build(), claims);
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException e) {
            throw new IOException(e);
        }
        return token.serialize();
    }

    private Map<String, Object> userInfo(String provider, HttpExchange exchange) {
        var token = exchange.getRequestHeaders().getFirst("Authorization").replace("Bearer ", "");
        var claims = accessTokens.get(token).userInfo;
        return provider.equals("naver") ? Map.of("resultcode", "00", "response", claims) : claims;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /// What a provider will say about a person. Tests change it.
    static final class Person {
        final String subject = UUID.randomUUID().toString();
        final Map<String, Object> idToken = new HashMap<>();
        final Map<String, Object> userInfo = new HashMap<>();
        RSAKey key = KEY;

        Person(String email) {
            userInfo.putAll(
                    Map.of(
                            "sub",
                            subject,
                            "nickname",
                            "하늘",
                            "birthdate",
                            "1980-11-30",
                            "email",
                            email,
                            "email_verified",
                            true));
        }
    }

    private record Grant(Map<String, String> request, Person person) {}

    /// Starts the providers, and enters them into the settings of the service under test.
    @TestConfiguration(proxyBeanMethods = false)
    public static class InSettings {

        @Bean
        FakeProviders fakeProviders() {
            return new FakeProviders();
        }

        @Bean
        DynamicPropertyRegistrar providerSettings(FakeProviders providers) {
            return settings -> {
                for (var id : List.of("kakao", "naver", "other", "impostor", "down")) {
                    var prefix = "winemall.login.providers." + id;
                    settings.add(prefix + ".admin-key", () -> ADMIN_KEY);
                    settings.add(prefix + ".client-id", () -> CLIENT_ID);
                    settings.add(prefix + ".client-secret", () -> CLIENT_SECRET);
                    settings.add(
                            prefix + ".issuer",
                            () -> id.equals("down") ? "http://127.0.0.1:1" : providers.issuer(id));
                }
            };
        }
    }
}

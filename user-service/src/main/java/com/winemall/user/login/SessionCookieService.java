package com.winemall.user.login;

import com.winemall.contracts.user.EmailSyntax;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.session.SessionRepository;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.http.ResponseCookie.ResponseCookieBuilder;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.util.WebUtils;

/// The cookies of a browser's login. Scripts can read when the access token expires, but not the
/// tokens. Browsers accept `Secure` cookies, and names with the prefixes `__Host-` and `__Secure-`,
/// over HTTPS only; the local mall uses neither.
@Component
class SessionCookieService {

    static final String PATH = "/api/session";

    /// The longest cookie lifetime that browsers accept.
    private static final Duration BROWSER_LIFETIME = Duration.ofDays(400);

    private final SessionRepository sessions;
    private final ServiceSecret secret;
    private final Clock clock;

    SessionCookieService(SessionRepository sessions, ServiceSecret secret, Clock clock) {
        this.sessions = sessions;
        this.secret = secret;
        this.clock = clock;
    }

    static Optional<String> refreshToken(HttpServletRequest request) {
        return value(request, secureName(request.isSecure(), "refresh"));
    }

    static @Nullable Secret currentRefreshToken() {
        return RequestContextHolder.getRequestAttributes()
                        instanceof ServletRequestAttributes current
                ? refreshToken(current.getRequest()).map(Secret::new).orElse(null)
                : null;
    }

    /// Returns the key under which wrong passwords are counted, which is normally the client's
    /// network. A browser from which the user has logged in before has its own key, so that an
    /// attacker in the same network does not slow down the owner.
    String client(HttpServletRequest request, String email) {
        return value(request, secureName(request.isSecure(), "browser"))
                .filter(browser -> isKnown(browser, email))
                .orElseGet(() -> ClientNetwork.of(request));
    }

    /// Sets a cookie with a random id and its signature, by which the browser is recognised later.
    void rememberBrowser(HttpServletRequest request, HttpServletResponse response, String email) {
        var id = RandomToken.next().value();
        var browser = id + "." + signature(id, email);
        add(response, hidden(request.isSecure(), "browser", browser, BROWSER_LIFETIME));
    }

    private boolean isKnown(String browser, String email) {
        var parts = browser.split("\\.", 2);
        return parts.length == 2
                && MessageDigest.isEqual(
                        signature(parts[0], email).getBytes(StandardCharsets.UTF_8),
                        parts[1].getBytes(StandardCharsets.UTF_8));
    }

    private String signature(String id, String email) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(
                        secret.hmac(
                                ServiceSecret.Purpose.KNOWN_BROWSERS,
                                id + " " + EmailSyntax.keyOf(email)));
    }

    /// Gives a browser a new login, and ends the one whose cookies this replaces.
    void logIn(HttpServletRequest request, HttpServletResponse response, TokenPair tokens) {
        refreshToken(request).map(Secret::new).ifPresent(sessions::end);
        set(request, response, tokens);
    }

    void set(HttpServletRequest request, HttpServletResponse response, TokenPair tokens) {
        of(tokens, request.isSecure()).forEach(cookie -> add(response, cookie));
    }

    static void clear(HttpServletRequest request, HttpServletResponse response) {
        cleared(request.isSecure()).forEach(cookie -> add(response, cookie));
    }

    /// Returns the values of `Set-Cookie` that give a browser these tokens.
    List<String> of(TokenPair tokens, boolean https) {
        var accessLifetime = Duration.ofSeconds(tokens.expiresIn());
        var expiry = clock.instant().plus(accessLifetime).getEpochSecond();
        return List.of(
                ofHost(https, "access", tokens.accessToken().value(), accessLifetime),
                hidden(
                        https,
                        "refresh",
                        tokens.refreshToken().value(),
                        SessionRepository.TOKEN_LIFETIME),
                session(https, "" + expiry, SessionRepository.TOKEN_LIFETIME));
    }

    /// Returns the values of `Set-Cookie` that remove a browser's tokens.
    static List<String> cleared(boolean https) {
        return List.of(
                ofHost(https, "access", "", Duration.ZERO),
                hidden(https, "refresh", "", Duration.ZERO),
                session(https, "", Duration.ZERO));
    }

    /// Returns the token for [PendingLoginRepository]. Like the access token, it is in a `__Host-`
    /// cookie, which no other host of the domain can set.
    static Optional<Secret> pending(HttpServletRequest request) {
        return value(request, hostName(request.isSecure(), "pending")).map(Secret::new);
    }

    static void setPending(HttpServletRequest request, HttpServletResponse response, Secret token) {
        add(
                response,
                ofHost(
                        request.isSecure(),
                        "pending",
                        token.value(),
                        PendingLoginRepository.LIFETIME));
    }

    static void clearPending(HttpServletRequest request, HttpServletResponse response) {
        add(response, ofHost(request.isSecure(), "pending", "", Duration.ZERO));
    }

    private static String ofHost(boolean https, String name, String value, Duration lifetime) {
        return cookie(https, hostName(https, name), value, lifetime)
                .httpOnly(true)
                .build()
                .toString();
    }

    private static String hostName(boolean https, String name) {
        return https ? "__Host-" + name : name;
    }

    /// Builds a cookie that scripts cannot read, and that the browser sends only to [#PATH].
    private static String hidden(boolean https, String name, String value, Duration lifetime) {
        return cookie(https, secureName(https, name), value, lifetime)
                .path(PATH)
                .httpOnly(true)
                .build()
                .toString();
    }

    private static String session(boolean https, String expiry, Duration lifetime) {
        return cookie(https, "session", expiry, lifetime).build().toString();
    }

    private static ResponseCookieBuilder cookie(
            boolean https, String name, String value, Duration lifetime) {
        return ResponseCookie.from(name, value)
                .path("/")
                .maxAge(lifetime)
                .secure(https)
                .sameSite("Strict");
    }

    private static String secureName(boolean https, String name) {
        return https ? "__Secure-" + name : name;
    }

    private static Optional<String> value(HttpServletRequest request, String name) {
        return Optional.ofNullable(WebUtils.getCookie(request, name)).map(Cookie::getValue);
    }

    private static void add(HttpServletResponse response, String cookie) {
        response.addHeader(HttpHeaders.SET_COOKIE, cookie);
    }
}

package com.winemall.shop;

import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/// Calls the API as one user, who logs in again when the clock has passed the access token's end.
public final class Login {

    /// An access token is valid for 15 minutes.
    private static final Duration TOKEN_USED_FOR = Duration.ofMinutes(14);

    /// Some calls of administrators need a login of the last five minutes. The rest of that time is
    /// left for a browser that gets the token.
    private static final Duration RECENT_FOR = Duration.ofMinutes(2);

    private final MallClient gateway;
    private final String email;
    private final String password;
    private Duration tokenUsedFor = TOKEN_USED_FOR;
    private String token = "";
    private Instant refreshAt = Instant.MIN;

    Login(MallClient gateway, String email, String password) {
        this.gateway = gateway;
        this.email = email;
        this.password = password;
    }

    /// @param token an access token that was just issued
    Login(MallClient gateway, String email, String password, String token) {
        this(gateway, email, password);
        use(token);
    }

    /// Returns a login that is always recent enough for keys, webhooks, roles and the bank account.
    static Login recent(MallClient gateway, String email, String password) {
        var login = new Login(gateway, email, password);
        login.tokenUsedFor = RECENT_FOR;
        return login;
    }

    public String email() {
        return email;
    }

    public String password() {
        return password;
    }

    public synchronized String token() {
        if (TestClock.now().isAfter(refreshAt)) {
            use(gateway.login(email, password));
        }
        return token;
    }

    public MallResponse get(String path) {
        return gateway.get(path, token());
    }

    public MallResponse post(String path, Object body) {
        return gateway.post(path, token(), body);
    }

    public MallResponse post(String path, Object body, Map<String, String> headers) {
        return gateway.post(path, token(), body, headers);
    }

    public MallResponse put(String path, Object body) {
        return gateway.put(path, token(), body);
    }

    public MallResponse patch(String path, Object body) {
        return gateway.patch(path, token(), body);
    }

    public MallResponse delete(String path) {
        return gateway.delete(path, token());
    }

    public MallResponse delete(String path, Object body) {
        return gateway.delete(path, token(), body);
    }

    private void use(String newToken) {
        token = newToken;
        refreshAt = TestClock.now().plus(tokenUsedFor);
    }
}

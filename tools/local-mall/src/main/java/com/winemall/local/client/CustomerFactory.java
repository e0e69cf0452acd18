package com.winemall.local.client;

import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Creates thousands of users through user-service's own port, which only the local mall offers.
/// Signing up one by one would hash a password for each.
public final class CustomerFactory {

    /// A user-service that has just started signs this many tokens well within a request's timeout.
    private static final int PER_REQUEST = 1_000;

    private final MallClient userService;
    private final String admin;

    public CustomerFactory(Ports ports, String adminToken) {
        this.userService = new MallClient(ports.address(Port.USER_SERVICE));
        this.admin = adminToken;
    }

    public List<Customer> create(int count) {
        return request(count, 0).list(Customer.class);
    }

    /// Also returns what the users log in with.
    ///
    /// @param logins how many of them, from the first, get a refresh token
    public List<Login> withLogins(int count, int logins) {
        List<Login> created = new ArrayList<>();
        while (created.size() < count) {
            int batchSize = Math.min(PER_REQUEST, count - created.size());
            created.addAll(
                    request(batchSize, Math.max(0, logins - created.size())).list(Login.class));
        }
        return created;
    }

    private MallClient.MallResponse request(int count, int logins) {
        return userService
                .post("/local/users", admin, Map.of("count", count, "logins", logins))
                .expect(200, 201);
    }

    /// @param accessToken the access token, valid for an hour
    public record Login(
            String email, String password, String accessToken, @Nullable String refreshToken) {}
}

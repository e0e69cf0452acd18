package com.winemall.local.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Creates thousands of users through user-service's own port, which only the local mall offers.
/// Signing up one by one would hash a password for each.
public final class CustomerFactory {

    /// A user-service that has just started signs this many tokens well within a request's timeout.
    private static final int PER_REQUEST = 1_000;

    private CustomerFactory() {}

    public static List<Customer> create(int count, String adminToken) {
        return request(count, 0, adminToken).list(Customer.class);
    }

    /// Also returns what the users log in with.
    ///
    /// @param logins how many of them, from the first, get a refresh token
    public static List<Login> withLogins(int count, int logins, String adminToken) {
        List<Login> created = new ArrayList<>();
        while (created.size() < count) {
            int batchSize = Math.min(PER_REQUEST, count - created.size());
            created.addAll(
                    request(batchSize, Math.max(0, logins - created.size()), adminToken)
                            .list(Login.class));
        }
        return created;
    }

    private static MallClient.MallResponse request(int count, int logins, String adminToken) {
        return new MallClient(Addresses.USER_SERVICE)
                .post("/local/users", adminToken, Map.of("count", count, "logins", logins))
                .expect(200, 201);
    }

    /// @param accessToken the access token, valid for an hour
    public record Login(
            String email, String password, String accessToken, @Nullable String refreshToken) {}
}

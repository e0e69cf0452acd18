package com.winemall.local.client;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Creates thousands of members through user-service's own port, which only the local mall offers.
/// Signing up one by one would hash a password for each.
public final class Customers {

    private Customers() {}

    public static List<Customer> make(int count, String adminToken) {
        return request(count, 0, adminToken).list(Customer.class);
    }

    /// Also returns what the members log in with.
    ///
    /// @param count at most 10,000
    /// @param logins how many of them, from the first, get a refresh token
    public static List<Login> withLogins(int count, int logins, String adminToken) {
        return request(count, logins, adminToken).list(Login.class);
    }

    private static MallClient.Answer request(int count, int logins, String adminToken) {
        return new MallClient(Addresses.USER_SERVICE)
                .post("/local/members", adminToken, Map.of("count", count, "logins", logins))
                .expect(200, 201);
    }

    /// @param accessToken valid for an hour
    public record Login(
            String email, String password, String accessToken, @Nullable String refreshToken) {}
}

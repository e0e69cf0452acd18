package com.winemall.local.client;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/// Creates users through the gateway: each signs up and logs in, and retries the request if there
/// are too many.
public final class SignUpClient {

    /// Each sign-up hashes two passwords; more at once would only wait longer.
    private static final int CONCURRENCY = 4;

    private final MallClient mall;

    public SignUpClient(MallClient mall) {
        this.mall = mall.withRetries();
    }

    public List<Customer> create(int count) {
        try (var threads = Executors.newFixedThreadPool(CONCURRENCY)) {
            var customers =
                    IntStream.range(0, count)
                            .mapToObj(_ -> CompletableFuture.supplyAsync(this::signUp, threads))
                            .toList();
            return customers.stream().map(CompletableFuture::join).toList();
        }
    }

    private Customer signUp() {
        var email = "customer-" + UUID.randomUUID() + "@example.com";
        var password = UUID.randomUUID().toString();
        var user =
                mall.post(
                                "/api/users",
                                null,
                                Map.of(
                                        "email",
                                        email,
                                        "password",
                                        password,
                                        "name",
                                        "Customer",
                                        "locale",
                                        "en"))
                        .expect(201)
                        .body();
        var login =
                mall.post("/api/auth/login", null, Map.of("email", email, "password", password))
                        .expect(200)
                        .body();
        return new Customer(
                user.get("id").asString(),
                email,
                user.get("name").asString(),
                login.get("accessToken").asString());
    }
}

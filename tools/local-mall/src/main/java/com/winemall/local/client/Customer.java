package com.winemall.local.client;

/// A user created for tests.
///
/// @param accessToken the access token, valid for an hour
public record Customer(String id, String email, String name, String accessToken) {}

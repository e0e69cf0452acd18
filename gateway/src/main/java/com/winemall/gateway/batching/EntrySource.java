package com.winemall.gateway.batching;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

/// Where an entry comes from.
///
/// @param hasPermit whether the rate limits have counted the entry already. The first entry on a
///   WebSocket uses the permit of the request that opened the connection, so the first entries of a
///   spike need no Redis round trip.
/// @param token the entry's token as it was verified when its WebSocket was opened; null for an
///   HTTP request
public record EntrySource(InetAddress address, boolean hasPermit, @Nullable Jwt token) {}

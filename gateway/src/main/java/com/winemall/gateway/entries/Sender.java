package com.winemall.gateway.entries;

import java.net.InetAddress;

/// Where an entry comes from, for the rate limits.
///
/// @param hasPermit whether the limits have counted it already. The first click of a page has the
///   permit of the request that opened its connection, so a crowd's clicks need no call to Redis.
public record Sender(InetAddress address, boolean hasPermit) {}

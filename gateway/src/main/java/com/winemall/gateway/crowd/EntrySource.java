package com.winemall.gateway.crowd;

import java.net.InetAddress;

/// Where an entry comes from, for the rate limits.
///
/// @param hasPermit whether the rate limits have counted the entry already. The first entry on a
///   WebSocket uses the permit of the request that opened the connection, so the first clicks of a
///   crowd need no call to Redis.
record EntrySource(InetAddress address, boolean hasPermit) {}

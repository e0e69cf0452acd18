package com.winemall.starter.monitoring;

import java.time.Instant;
import java.util.function.Supplier;

/// The clock of a server whose time the service relies on. [ClockSkewMonitor] compares each bean of
/// this type with the service's own clock.
///
/// @param server the server name in metrics and in the console
/// @param now a supplier that queries the server's time, and throws Spring's `DataAccessException`
///   if the server is unavailable
public record ServerClock(String server, Supplier<Instant> now) {}

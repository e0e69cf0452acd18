package com.winemall.notification.content;

import java.time.Instant;

/// A time that templates show without its date.
public record TimeOfDay(Instant at) {}

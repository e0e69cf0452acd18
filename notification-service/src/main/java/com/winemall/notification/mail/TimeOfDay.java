package com.winemall.notification.mail;

import java.time.Instant;

/// A time that templates show without its date.
public record TimeOfDay(Instant at) {}

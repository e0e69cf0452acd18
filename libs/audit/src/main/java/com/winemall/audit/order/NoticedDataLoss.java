package com.winemall.audit.order;

import java.time.Instant;

/// The last rewind of one service's database. Each further loss has another time.
public record NoticedDataLoss(String service, Instant noticedAt) {}

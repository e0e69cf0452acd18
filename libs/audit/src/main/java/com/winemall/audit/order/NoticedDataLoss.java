package com.winemall.audit.order;

import java.time.Instant;

/// The last data loss of one service's database. Each further loss has another time.
public record NoticedDataLoss(String service, Instant noticedAt) {}

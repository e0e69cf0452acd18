package com.winemall.shop;

import java.time.Instant;

/// A release, an allocation or a ballot that a test has planned.
public record Sale(String id, Instant startsAt, Instant endsAt) {

    public String path() {
        return "/api/sales/" + id;
    }
}

package com.winemall.starter;

import java.util.UUID;

/// Generates UUIDv7 IDs, which are time-ordered and so have good index locality.
@FunctionalInterface
public interface IdGenerator {

    UUID next();
}

package com.winemall.starter;

import java.util.UUID;

/// Creates ids: UUIDs of version 7, which increase with time and so are stored next to each other
/// in an index.
@FunctionalInterface
public interface IdGenerator {

    UUID next();
}

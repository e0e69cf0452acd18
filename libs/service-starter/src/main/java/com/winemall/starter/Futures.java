package com.winemall.starter;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Waits for work on another thread as if the caller had done it.
public final class Futures {

    private Futures() {}

    /// Like [CompletableFuture#join], but throws an unchecked failure unwrapped, so that exception
    /// handlers see its type.
    public static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error failure) {
                throw failure;
            }
            throw e;
        }
    }
}

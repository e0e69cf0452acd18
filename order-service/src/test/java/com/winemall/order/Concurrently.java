package com.winemall.order;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Runs requests at the same time, each on a virtual thread.
public final class Concurrently {

    private Concurrently() {}

    public static <T> CompletableFuture<T> inBackground(Supplier<T> request) {
        return CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
    }

    /// @param request is given its index, from 0
    /// @return the results, when all are there
    public static <T> List<T> atOnce(int count, IntFunction<T> request) {
        var running =
                IntStream.range(0, count)
                        .mapToObj(i -> inBackground(() -> request.apply(i)))
                        .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }
}

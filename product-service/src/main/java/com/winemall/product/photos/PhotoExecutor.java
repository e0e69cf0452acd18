package com.winemall.product.photos;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Decodes photos one at a time, which limits their memory. It has a platform thread, because a
/// virtual thread would keep its carrier from the orders meanwhile.
@Component
class PhotoExecutor implements AutoCloseable {

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("photo-decoder").daemon().factory());

    <T> T call(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, thread).join();
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}

package com.winemall.notification.email;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/// A transaction on a thread of its own, which keeps its locks between the steps of a test. Closing
/// it commits it.
public final class OpenTransaction implements AutoCloseable {

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final PlatformTransactionManager manager;
    private final TransactionStatus status;

    public OpenTransaction(TransactionTemplate template) {
        manager = template.getTransactionManager();
        status =
                CompletableFuture.supplyAsync(() -> manager.getTransaction(template), thread)
                        .join();
    }

    /// Runs a step in the transaction, and waits for it.
    public void run(Runnable step) {
        CompletableFuture.runAsync(step, thread).orTimeout(20, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        try (thread) {
            run(() -> manager.commit(status));
        }
    }
}

package com.winemall.starter.database.commit;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Runs code after the current transaction has committed, and never if it rolls back.
public final class AfterCommit {

    private AfterCommit() {}

    /// @throws IllegalStateException if no transaction is active
    public static void run(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        action.run();
                    }
                });
    }
}

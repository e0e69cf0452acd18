package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.CustomerOrderLookupApi;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Erases the free text in the sagas of deleted accounts (GDPR right to erasure). It asks
/// order-service instead of consuming deletions, which also covers text that staff enter later, and
/// text that a restore brings back.
@Component
class FreeTextErasureJob {

    private static final Logger log = LoggerFactory.getLogger(FreeTextErasureJob.class);
    private static final int BATCH_SIZE = 500;

    private final FreeTextRepository texts;
    private final ServiceClientFactory clients;
    private final TransactionOperations transaction;

    FreeTextErasureJob(
            FreeTextRepository texts,
            ServiceClientFactory clients,
            TransactionOperations transaction) {
        this.texts = texts;
        this.clients = clients;
        this.transaction = transaction;
    }

    /// If order-service is unavailable, the exception is logged and the next run retries.
    @Scheduled(fixedDelay = 10, initialDelay = 10, timeUnit = TimeUnit.MINUTES)
    void eraseForDeletedAccounts() {
        erase(clients.withServiceKey(CustomerOrderLookupApi.class, ShopService.ORDERS)::deleted);
    }

    /// @param deletedAmong returns those of the customers whose accounts are deleted
    void erase(UnaryOperator<Set<CustomerId>> deletedAmong) {
        var byCustomer = texts.ordersByCustomer();
        for (var batch :
                byCustomer.keySet().stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
            var orders =
                    deletedAmong.apply(Set.copyOf(batch)).stream()
                            .flatMap(it -> byCustomer.getOrDefault(it, List.of()).stream())
                            .toList();
            if (!orders.isEmpty()) {
                transaction.executeWithoutResult(_ -> texts.erase(orders));
                log.atInfo()
                        .addKeyValue("orders", orders.size())
                        .log("free text of former customers erased");
            }
        }
    }
}

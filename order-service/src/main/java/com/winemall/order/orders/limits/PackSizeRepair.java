package com.winemall.order.orders.limits;

import com.winemall.audit.repair.Resync;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionOperations;

@Configuration(proxyBeanMethods = false)
class PackSizeRepair {

    /// The one missing item is `PACK_SIZE` and the number of bottles.
    @Bean
    Resync packSizeResync(
            PackSizeRepository packSizeRepository, TransactionOperations transaction) {
        return new Resync(
                "pack-size",
                gap -> {
                    int bottles =
                            Integer.parseInt(
                                    gap.missing().iterator().next().replace("PACK_SIZE ", ""));
                    var event =
                            new PackSizeChanged(
                                    new ProductId(gap.id()), gap.sourceVersion(), bottles);
                    transaction.executeWithoutResult(_ -> packSizeRepository.replace(event));
                });
    }
}

package com.winemall.order.sales.allocation;

import com.winemall.audit.repair.Resync;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleChangeService;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class OfferRepair {

    /// Each missing item is `ALLOCATION_OFFERED` and the id of a customer.
    @Bean
    Resync offerResync(SaleChangeService saleChanges) {
        return new Resync(
                "offers",
                gap -> {
                    var customers =
                            gap.missing().stream()
                                    .map(item ->
                                            new CustomerId(
                                                    UUID.fromString(
                                                            item.replace(
                                                                    "ALLOCATION_OFFERED ", ""))))
                                    .collect(Collectors.toSet());
                    saleChanges.changeOffer(
                            new SaleId(gap.id()),
                            offer -> {
                                offer.items().forEach(it -> it.list().resendOffers(customers));
                                return offer;
                            });
                });
    }
}

package com.winemall.order.shop;

import com.winemall.contracts.ProductId;
import com.winemall.starter.calls.ServiceClients;
import com.winemall.starter.calls.ShopService;
import com.winemall.starter.calls.api.StockLookupApi;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// No order depends on this call: without its answer, the saga alone decides.
@Component
class ProductServiceStock implements UnclaimedStock {

    private static final Logger log = LoggerFactory.getLogger(ProductServiceStock.class);

    private final ServiceClients clients;

    ProductServiceStock(ServiceClients clients) {
        this.clients = clients;
    }

    @Override
    public Map<ProductId, Integer> of(Collection<ProductId> wines) {
        var stock = clients.withServiceKey(StockLookupApi.class, ShopService.PRODUCTS);
        try {
            return wines.stream()
                    .distinct()
                    .collect(
                            Collectors.toMap(
                                    wine -> wine, wine -> stock.unclaimed(wine.value()).units()));
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("cause", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("stock for a replacement not looked up");
            return Map.of();
        }
    }
}

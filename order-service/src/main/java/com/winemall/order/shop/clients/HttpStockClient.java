package com.winemall.order.shop.clients;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.StockClient;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.product.StockLookupApi;
import com.winemall.starter.clients.api.product.StockLookupApi.UnclaimedUnits;
import java.util.Collection;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Without a response, the saga alone decides about a replacement, no order is reinstated, and an
/// order beyond the limit on unpaid bottles has to be retried.
@Component
class HttpStockClient implements StockClient {

    private static final Logger log = LoggerFactory.getLogger(HttpStockClient.class);

    private static final UnclaimedUnits UNKNOWN_WINE = new UnclaimedUnits(0, 0);

    private final ServiceClientFactory clients;

    HttpStockClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public Map<ProductId, Integer> of(Collection<ProductId> wines) {
        return lookUp(wines, UnclaimedUnits::units);
    }

    @Override
    public Map<ProductId, Integer> forSale(Collection<ProductId> wines) {
        return lookUp(wines, UnclaimedUnits::available);
    }

    private Map<ProductId, Integer> lookUp(
            Collection<ProductId> wines, ToIntFunction<UnclaimedUnits> units) {
        var stock = clients.withServiceKey(StockLookupApi.class, ShopService.PRODUCTS);
        try {
            var found =
                    stock.unclaimed(
                            wines.stream().map(ProductId::value).collect(Collectors.toSet()));
            return wines.stream()
                    .distinct()
                    .collect(
                            Collectors.toMap(
                                    wine -> wine,
                                    wine ->
                                            units.applyAsInt(
                                                    found.getOrDefault(
                                                            wine.value(), UNKNOWN_WINE))));
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("unclaimed stock lookup failed");
            return Map.of();
        }
    }
}

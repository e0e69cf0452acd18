package com.winemall.order.shop.clients;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.BottleSizeClient;
import com.winemall.starter.clients.LookupFailure;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.product.BottleSizeLookupApi;
import com.winemall.starter.clients.api.product.BottleSizeLookupApi.BottleSize;
import com.winemall.starter.clients.api.product.BottleSizeLookupApi.BottleSizeLookup;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Only a report uses it, so no order depends on this call.
@Component
class HttpBottleSizeClient implements BottleSizeClient {

    private final ServiceClientFactory clients;

    HttpBottleSizeClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public Map<ProductId, Integer> of(Collection<ProductId> wines) {
        var products = clients.withServiceKey(BottleSizeLookupApi.class, ShopService.PRODUCTS);
        try {
            return wines.stream()
                    .distinct()
                    .map(ProductId::value)
                    .gather(Gatherers.windowFixed(BottleSizeLookupApi.IDS_MAX))
                    .flatMap(chunk -> products.sizes(new BottleSizeLookup(chunk)).stream())
                    .collect(Collectors.toMap(it -> new ProductId(it.id()), BottleSize::bottleMl));
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e, "product-service did not return the bottle sizes; try again in a moment");
        }
    }
}

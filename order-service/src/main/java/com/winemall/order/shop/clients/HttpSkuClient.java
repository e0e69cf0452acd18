package com.winemall.order.shop.clients;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.SkuClient;
import com.winemall.starter.clients.LookupFailure;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.product.SkuApi;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Looks up SKUs in product-service, with the caller's token. Only reports, workbooks and API keys
/// use it, so no purchase depends on this call.
@Component
class HttpSkuClient implements SkuClient {

    private final ServiceClientFactory clients;

    HttpSkuClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public Map<ProductId, String> of(Collection<ProductId> wines, String authorization) {
        var products = clients.withToken(SkuApi.class, ShopService.PRODUCTS, authorization);
        try {
            return wines.stream()
                    .distinct()
                    .map(ProductId::value)
                    .gather(Gatherers.windowFixed(SkuApi.IDS_MAX))
                    .flatMap(chunk -> products.skus(new SkuApi.SkuLookup(chunk)).stream())
                    .collect(Collectors.toMap(it -> new ProductId(it.id()), SkuApi.WineSku::sku));
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e, "product-service did not return the SKUs; try again in a moment");
        }
    }
}

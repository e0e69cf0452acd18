package com.winemall.notification.lookup;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.order.SaleLookupApi;
import com.winemall.starter.clients.api.product.StockLookupApi;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.starter.clients.api.product.WineLookupApi;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/// Fetches sales from order-service, and wines from product-service. No Kafka listener and no email
/// about an order depends on these requests. Do not make them in a transaction.
///
/// Each method throws the [ProblemException] `SERVICE_UNAVAILABLE` if it gets no usable response.
@Component
public class LookupClient {

    private static final Logger log = LoggerFactory.getLogger(LookupClient.class);

    private final ServiceClientFactory clients;

    LookupClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    /// Returns the releases that are planned or open.
    public List<SaleLookup> currentReleases() {
        return find("releases", () -> sales().currentReleases()).orElseThrow();
    }

    /// Returns empty if there is no such sale, or it was deleted.
    public Optional<SaleLookup> sale(SaleId id) {
        return find(id, () -> sales().one(id.value()));
    }

    /// Returns empty if there is no such wine.
    public Optional<WineLookup> wine(ProductId id) {
        var wines = clients.withServiceKey(WineLookupApi.class, ShopService.PRODUCTS);
        return find(id, () -> wines.one(id.value()));
    }

    public List<SaleLookupApi.SaleProgress> recentSales() {
        return find("sales", () -> sales().recent()).orElseThrow();
    }

    public List<StockLookupApi.WineStock> stock() {
        var stock = clients.withServiceKey(StockLookupApi.class, ShopService.PRODUCTS);
        return find("stock", stock::levels).orElseThrow();
    }

    private SaleLookupApi sales() {
        return clients.withServiceKey(SaleLookupApi.class, ShopService.ORDERS);
    }

    private static <T> Optional<T> find(Object resource, Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (HttpClientErrorException.NotFound _) {
            return Optional.empty();
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("resource", resource)
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("sale or wine lookup failed");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "The sale or the wine could not be read; try again in a moment");
        }
    }
}

package com.winemall.order.shop;

import com.winemall.contracts.ProductId;
import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.HttpTimeouts;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/// Looks the numbers up in product-service, with the operator's token. Only reports and workbooks
/// use it, so no order depends on this call.
@Component
class ProductServiceSkus implements Skus {

    private static final Logger log = LoggerFactory.getLogger(ProductServiceSkus.class);

    private static final HttpTimeouts TIMEOUTS =
            new HttpTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(4));

    /// The most that product-service takes in one request.
    private static final int ASKED_AT_ONCE = 1_000;

    private final Instances products;
    private final RestClient http;

    ProductServiceSkus(Settings settings, RestClient.Builder builder) {
        this.products = settings.products();
        this.http = builder.requestFactory(TIMEOUTS.requests()).build();
    }

    @Override
    public Map<ProductId, String> of(Collection<ProductId> wines, String authorization) {
        try {
            return wines.stream()
                    .distinct()
                    .gather(Gatherers.windowFixed(ASKED_AT_ONCE))
                    .map(some -> products.ask(at -> post(at, some, authorization)))
                    .flatMap(Arrays::stream)
                    .collect(Collectors.toMap(it -> new ProductId(it.id()), Found::sku));
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("cause", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("numbers of wines not looked up");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "product-service did not tell the numbers of these wines; try again in a moment");
        }
    }

    private Found[] post(URI address, List<ProductId> ids, String authorization) {
        return http.post()
                .uri(address + "/api/products/sku-lookups")
                .header(HttpHeaders.AUTHORIZATION, authorization)
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("ids", ids))
                .retrieve()
                .requiredBody(Found[].class);
    }

    record Found(UUID id, String sku) {}

    /// @param products the addresses of product-service
    @Validated
    @ConfigurationProperties("winemall.skus")
    record Settings(@NotNull Instances products) {}
}

package com.winemall.notification.lookup;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.settings.ServiceKeys;
import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.HttpTimeouts;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/// Asks order-service about sales, and product-service about wines. No Kafka listener and no mail
/// about an order depends on these calls. Do not make them in a transaction.
///
/// Each method throws the [ProblemException] `SERVICE_UNAVAILABLE` if it gets no usable answer.
@Component
public class Lookups {

    private static final Logger log = LoggerFactory.getLogger(Lookups.class);
    private static final HttpTimeouts TIMEOUTS =
            new HttpTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(2));

    private final LookupSettings settings;
    private final RestClient http;

    Lookups(LookupSettings settings, RestClient.Builder builder, ServiceKeys keys) {
        this.settings = settings;
        this.http =
                builder.requestFactory(TIMEOUTS.requests())
                        .defaultHeader(ServiceKeys.HEADER, keys.sent())
                        .build();
    }

    /// Returns the releases that are planned or open.
    public List<Sale> currentReleases() {
        return List.of(find(settings.orders(), "/lookups/releases", Sale[].class).orElseThrow());
    }

    /// Returns empty if there is no such sale, or it was deleted.
    public Optional<Sale> sale(SaleId id) {
        return find(settings.orders(), "/lookups/sales/" + id, Sale.class);
    }

    /// Returns empty if there is no such wine.
    public Optional<Wine> wine(ProductId id) {
        return find(settings.products(), "/lookups/wines/" + id, Wine.class);
    }

    private <T> Optional<T> find(Instances service, String path, Class<T> type) {
        try {
            return Optional.of(
                    service.ask(address ->
                            http.get()
                                    .uri(URI.create(address + path))
                                    .retrieve()
                                    .requiredBody(type)));
        } catch (HttpClientErrorException.NotFound _) {
            return Optional.empty();
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("path", path)
                    .addKeyValue("cause", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("sale or wine not looked up");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "The sale or the wine could not be read; try again in a moment");
        }
    }

    /// @param orders the addresses of order-service
    /// @param products the addresses of product-service
    @Validated
    @ConfigurationProperties("winemall.lookups")
    record LookupSettings(@NotNull Instances orders, @NotNull Instances products) {}
}

package com.winemall.gateway.frontend;

import com.winemall.gateway.cache.MicroCache;
import com.winemall.gateway.client.QuotaExceededException;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads wines and sales for the heads of pages and for the sitemap, as a visitor would.
@Component
class CatalogueClient {

    private static final Logger log = LoggerFactory.getLogger(CatalogueClient.class);

    /// Short, because a page load waits for this response.
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int PAGE_SIZE = 100;

    private final MicroCache cache;
    private final ServiceClient serviceClient;

    CatalogueClient(MicroCache cache, ServiceClient serviceClient) {
        this.cache = cache;
        this.serviceClient = serviceClient;
    }

    /// Completes empty if there is no such wine, and fails without a usable response.
    Mono<JsonNode> wine(String id) {
        return one("/api/products/", id);
    }

    /// Like [#wine].
    Mono<JsonNode> release(String id) {
        return one("/api/sales/", id);
    }

    /// Returns the story of a release. A page can do without one, so an allocation and a failure
    /// both return a story without fields.
    Mono<JsonNode> story(String releaseId) {
        return parsed(cache.getRecent("/api/sales/" + releaseId + "/story", null))
                .onErrorComplete()
                .defaultIfEmpty(MissingNode.getInstance());
    }

    /// Returns a planned or open release of this wine. Completes empty if there is none, and fails
    /// without a usable response.
    Mono<JsonNode> releaseOf(String wineId) {
        return parsed(cache.getRecent("/api/sales?current=true&size=" + PAGE_SIZE, null))
                .flatMapIterable(page -> page.path("content").values())
                .flatMapIterable(CatalogueClient::itemsOf)
                .filter(release ->
                        wineId.equalsIgnoreCase(release.path("productId").asString(""))
                                && !release.path("status").asString("").equals("CLOSED"))
                .next();
    }

    /// Returns the release once for each of its wines, with that wine's price and status.
    static List<JsonNode> itemsOf(JsonNode release) {
        if (!release.has("items")) {
            return List.of(release);
        }
        return release.path("items")
                .valueStream()
                .<JsonNode>map(item ->
                        JsonMapper.shared()
                                .createObjectNode()
                                .setAll((ObjectNode) release)
                                .putNull("price")
                                .setAll((ObjectNode) item))
                .toList();
    }

    Flux<JsonNode> wines() {
        return all(UpstreamService.PRODUCT_SERVICE, "/api/products?sort=newest&size=" + PAGE_SIZE);
    }

    Flux<JsonNode> releases() {
        return all(UpstreamService.ORDER_SERVICE, "/api/sales?size=" + PAGE_SIZE);
    }

    /// Checks the ID in the response, because paths such as `/api/products/countries` have the same
    /// form but are other resources.
    private Mono<JsonNode> one(String parent, String id) {
        return parsed(cache.getRecent(parent + id, null))
                .filter(found -> id.equalsIgnoreCase(found.path("id").asString("")));
    }

    private Flux<JsonNode> all(UpstreamService service, String path) {
        return page(service, path)
                .expand(content ->
                        content.size() < PAGE_SIZE
                                ? Mono.empty()
                                : page(
                                        service,
                                        path
                                                + "&after="
                                                + content.path(PAGE_SIZE - 1)
                                                        .path("id")
                                                        .asString()))
                .concatMapIterable(JsonNode::values);
    }

    private Mono<JsonNode> page(UpstreamService service, String path) {
        var upstream = new Upstream(service, TimeoutProfile.LIVE);
        return parsed(serviceClient.get(upstream, path, Map.of()))
                .map(page -> page.path("content"));
    }

    private static Mono<JsonNode> parsed(Mono<ServiceClient.Response> call) {
        return call.timeout(TIMEOUT)
                .filter(response -> !response.isNotFound())
                .flatMap(response ->
                        response.isOk()
                                ? Mono.just(JsonMapper.shared().readTree(response.body()))
                                : Mono.error(
                                        new IllegalStateException("status " + response.status())))
                .doOnError(
                        e -> !(e instanceof QuotaExceededException),
                        e ->
                                log.atWarn()
                                        .addKeyValue("reason", e.toString())
                                        .log("failed to fetch catalogue for page head or sitemap"));
    }
}

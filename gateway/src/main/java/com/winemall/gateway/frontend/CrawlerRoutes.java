package com.winemall.gateway.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.web.reactive.function.server.RequestPredicates.methods;
import static org.springframework.web.reactive.function.server.RequestPredicates.path;

import com.winemall.settings.CurrentSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.util.HtmlUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Serves `robots.txt`, the sitemap, and link preview images for wines without a photo.
@Configuration(proxyBeanMethods = false)
class CrawlerRoutes {

    /// The limit of the sitemap protocol.
    private static final int URLS_MAX = 50_000;

    private static final Duration SITEMAP_TTL = Duration.ofMinutes(10);
    private static final Duration FAILURE_TTL = Duration.ofSeconds(1);

    private final Supplier<Mono<List<String>>> paths;

    CrawlerRoutes(HtmlHeadFactory heads, CatalogueClient catalogue, CurrentSettings settings) {
        var content =
                Flux.defer(() -> Flux.fromIterable(settings.get().content().pages()))
                        .map(page -> HtmlHeadFactory.CONTENT.replace("{id}", page.slug()));
        var pages =
                Flux.fromIterable(heads.listed())
                        .filter(path -> !path.contains("{"))
                        .concatWith(content);
        var wines =
                catalogue
                        .wines()
                        .filter(HtmlHeadFactory::isForSale)
                        .map(wine ->
                                HtmlHeadFactory.WINE.replace("{id}", wine.path("id").asString()));
        var releases =
                catalogue
                        .releases()
                        .filter(release -> !release.path("status").asString().equals("CLOSED"))
                        .map(release ->
                                HtmlHeadFactory.RELEASE.replace(
                                        "{id}", release.path("id").asString()));
        // A change of the settings may hide the wines, so it starts a new cache.
        this.paths =
                settings.derive(_ ->
                        (heads.isOpenToAll() ? Flux.concat(pages, releases, wines) : pages)
                                .take(URLS_MAX)
                                .collectList()
                                .cache(_ -> SITEMAP_TTL, _ -> FAILURE_TTL, () -> Duration.ZERO));
    }

    /// These routes precede the catch-all 404 route in [FrontendRoutes].
    @Bean
    @Order(0)
    RouterFunction<ServerResponse> crawlers() {
        var reading = methods(HttpMethod.GET, HttpMethod.HEAD);
        return RouterFunctions.route()
                .route(reading.and(path("/robots.txt")), CrawlerRoutes::robots)
                .route(reading.and(path("/sitemap.xml")), this::sitemap)
                .resources(
                        "/bottles/*.png",
                        new ClassPathResource("bottles/"),
                        (_, headers) ->
                                headers.setCacheControl(CacheControl.maxAge(Duration.ofDays(1))))
                .build();
    }

    /// Crawlers may call the API, because those that run scripts need it to render a page.
    private static Mono<ServerResponse> robots(ServerRequest request) {
        return ServerResponse.ok()
                .contentType(MediaType.TEXT_PLAIN)
                .bodyValue(
                        """
                        User-agent: *
                        Disallow: /console
                        Disallow: /docs

                        Sitemap: %s
                        """
                                .formatted(HtmlHeadFactory.absolute(request, "/sitemap.xml")));
    }

    private Mono<ServerResponse> sitemap(ServerRequest request) {
        var shop = HtmlUtils.htmlEscape(HtmlHeadFactory.absolute(request, "").toString(), "UTF-8");
        return paths.get()
                .map(all ->
                        all.stream()
                                .map(path -> "<url><loc>" + shop + path + "</loc></url>\n")
                                .collect(Collectors.joining()))
                .flatMap(urls ->
                        ServerResponse.ok()
                                .contentType(new MediaType(MediaType.APPLICATION_XML, UTF_8))
                                .bodyValue(
                                        """
                                        <?xml version="1.0" encoding="UTF-8"?>
                                        <urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
                                        %s</urlset>
                                        """
                                                .formatted(urls)))
                // CatalogueClient has logged the cause. An incomplete sitemap is not sent, because
                // search engines might drop the missing pages.
                .onErrorResume(_ ->
                        ServerResponse.status(HttpStatus.SERVICE_UNAVAILABLE)
                                .header(HttpHeaders.RETRY_AFTER, "60")
                                .build());
    }
}

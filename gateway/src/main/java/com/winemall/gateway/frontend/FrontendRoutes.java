package com.winemall.gateway.frontend;

import static org.springframework.web.reactive.function.server.RequestPredicates.methods;
import static org.springframework.web.reactive.function.server.RequestPredicates.path;

import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import org.springframework.boot.reactor.netty.NettyRouteProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RequestPredicate;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// Serves assets, barcodes and the 404 page. Unlike the pages of [DocumentRoute], the 404 page is a
/// Spring route, because it is the catch-all.
@Configuration(proxyBeanMethods = false)
class FrontendRoutes {

    private static final CacheControl FOREVER =
            CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable();

    /// Unknown paths below these get a problem document instead of a page.
    private static final RequestPredicate NOT_PAGES =
            path("/api/**")
                    .or(path(Bundle.ASSETS + "**"))
                    .or(path("/docs/**"))
                    .or(path("/.well-known/**"))
                    .or(path("/actuator/**"));

    @Bean
    Supplier<Bundle> bundle(FrontendSettings settings) {
        var scripts = settings.scripts();
        var directory = settings.directory();
        if (directory != null) {
            return () ->
                    new Bundle(scripts, name -> new FileSystemResource(directory.resolve(name)));
        }
        var built = new Bundle(scripts, name -> new ClassPathResource("frontend/" + name));
        return () -> built;
    }

    /// The assets are tried first, because they are requested most often.
    @Bean
    @Order(0)
    NettyRouteProvider assets(Supplier<Bundle> bundle) {
        return new AssetRoutes(bundle);
    }

    @Bean
    RouterFunction<ServerResponse> pages(
            HtmlDocumentRenderer documents, FrontendSettings settings) {
        var reading = methods(HttpMethod.GET, HttpMethod.HEAD);
        var routes = RouterFunctions.route();
        var bar = settings.localBar();
        if (bar != null) {
            routes.resource(path(FrontendSettings.LOCAL_BAR), new FileSystemResource(bar));
        }
        return routes.route(
                        reading.and(path("/console/barcodes/{digits:[0-9]{10}}")),
                        FrontendRoutes::barcode)
                .route(reading.and(path("/events/{id:[0-9a-f-]{36}}")), FrontendRoutes::toSale)
                .route(
                        reading.and(path("/console/**")).and(FrontendRoutes::isFromBrowser),
                        request -> notFound(request, documents, Bundle.CONSOLE))
                .route(
                        reading.and(NOT_PAGES.negate()).and(FrontendRoutes::isFromBrowser),
                        request -> notFound(request, documents, Bundle.STOREFRONT))
                .build();
    }

    private static Mono<ServerResponse> barcode(ServerRequest request) {
        return ServerResponse.ok()
                .contentType(MediaType.valueOf("image/svg+xml"))
                .cacheControl(FOREVER)
                .bodyValue(Barcode.of(request.pathVariable("digits")));
    }

    /// Delivered emails link to a sale under `/events`.
    private static Mono<ServerResponse> toSale(ServerRequest request) {
        var query = request.uri().getRawQuery();
        var sale = "/sales/" + request.pathVariable("id") + (query == null ? "" : "?" + query);
        return ServerResponse.permanentRedirect(URI.create(sale)).build();
    }

    private static boolean isFromBrowser(ServerRequest request) {
        return request.headers().accept().contains(MediaType.TEXT_HTML);
    }

    private static Mono<ServerResponse> notFound(
            ServerRequest request, HtmlDocumentRenderer documents, String entryPoint) {
        var requestHeaders = request.headers().asHttpHeaders();
        var document = documents.notFound(entryPoint, requestHeaders);
        var headers = new HttpHeaders();
        var body = document.prepareResponse(requestHeaders, headers);
        return ServerResponse.status(document.status())
                .headers(it -> it.addAll(headers))
                .bodyValue(body);
    }
}

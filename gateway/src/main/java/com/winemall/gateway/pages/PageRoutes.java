package com.winemall.gateway.pages;

import static org.springframework.web.reactive.function.server.RequestPredicates.methods;
import static org.springframework.web.reactive.function.server.RequestPredicates.path;

import com.winemall.settings.Providers;
import java.time.Duration;
import java.util.function.Supplier;
import org.springframework.boot.reactor.netty.NettyRouteProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RequestPredicate;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// Serves the storefront and the operators' console. Each has one document for all its pages: what
/// to show is decided in the browser, by the address. Only its [Head] and its [Preloads] differ.
@Configuration(proxyBeanMethods = false)
class PageRoutes {

    /// This Content-Security-Policy forbids resources from other origins, inline scripts, `eval`,
    /// and showing the page inside a frame. The console has a frame of its own, for the preview of
    /// a mail.
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types";

    /// The policy of the pages that open a payment provider's window. It allows the provider's
    /// scripts and images, calls to the provider, and its window in a frame, which a form may open.
    private static final String PAYMENT_POLICY =
            "default-src 'none'; script-src 'self' ORIGINS; style-src 'self' 'unsafe-inline';"
                    + " img-src 'self' data: ORIGINS; connect-src 'self' ORIGINS;"
                    + " frame-src ORIGINS; form-action ORIGINS; base-uri 'none';"
                    + " frame-ancestors 'none'";

    private static final CacheControl FOREVER =
            CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable();

    /// Unknown paths below these get a problem document instead of a page.
    private static final RequestPredicate NOT_PAGES =
            path("/api/**")
                    .or(path(Bundle.ASSETS + "**"))
                    .or(path("/docs/**"))
                    .or(path("/.well-known/**"))
                    .or(path("/actuator/**"));

    private final Supplier<Bundle> bundle;
    private final String paymentPolicy;
    private final Supplier<ShopView> shop;
    private final Heads heads;
    private final Preloads preloads;

    PageRoutes(
            PageSettings settings,
            Providers providers,
            Supplier<ShopView> shop,
            Heads heads,
            Preloads preloads) {
        this.shop = shop;
        this.heads = heads;
        this.preloads = preloads;
        var origins = settings.originsOf(providers);
        paymentPolicy =
                origins.isEmpty()
                        ? POLICY
                        : PAYMENT_POLICY.replace("ORIGINS", String.join(" ", origins));
        var attributes = settings.attributes();
        var directory = settings.directory();
        if (directory == null) {
            var built = new Bundle(attributes, name -> new ClassPathResource("pages/" + name));
            bundle = () -> built;
        } else {
            bundle =
                    () ->
                            new Bundle(
                                    attributes,
                                    name -> new FileSystemResource(directory.resolve(name)));
        }
    }

    @Bean
    NettyRouteProvider assets() {
        return new AssetRoutes(bundle);
    }

    @Bean
    RouterFunction<ServerResponse> pages() {
        var reading = methods(HttpMethod.GET, HttpMethod.HEAD);
        var routes =
                RouterFunctions.route()
                        .route(
                                reading.and(path("/console/barcodes/{digits:[0-9]{10}}")),
                                PageRoutes::barcode);
        bundle.get()
                .entryPoints()
                .forEach((page, entryPoint) ->
                        routes.route(
                                reading.and(path(page)),
                                request -> page(request, page, entryPoint)));
        return routes.route(
                        reading.and(path("/console/**")).and(PageRoutes::isFromBrowser),
                        request -> notFound(request, Bundle.CONSOLE))
                .route(
                        reading.and(NOT_PAGES.negate()).and(PageRoutes::isFromBrowser),
                        request -> notFound(request, Bundle.STOREFRONT))
                .build();
    }

    private static Mono<ServerResponse> barcode(ServerRequest request) {
        return ServerResponse.ok()
                .contentType(MediaType.valueOf("image/svg+xml"))
                .cacheControl(FOREVER)
                .bodyValue(Barcode.of(request.pathVariable("digits")));
    }

    private static boolean isFromBrowser(ServerRequest request) {
        return request.headers().accept().contains(MediaType.TEXT_HTML);
    }

    private Mono<ServerResponse> page(ServerRequest request, String page, String entryPoint) {
        return Mono.zip(heads.html(page, request), preloads.html(page, request), String::concat)
                .flatMap(head -> document(request, entryPoint, HttpStatus.OK, head))
                .switchIfEmpty(Mono.defer(() -> notFound(request, entryPoint)));
    }

    private Mono<ServerResponse> notFound(ServerRequest request, String entryPoint) {
        return document(request, entryPoint, HttpStatus.NOT_FOUND, heads.unlisted());
    }

    private Mono<ServerResponse> document(
            ServerRequest request, String entryPoint, HttpStatus status, String head) {
        var response =
                ServerResponse.status(status)
                        .contentType(MediaType.TEXT_HTML)
                        .header(
                                "Content-Security-Policy",
                                entryPoint.equals(Bundle.PAYMENT) ? paymentPolicy : POLICY)
                        .varyBy(HttpHeaders.ACCEPT_LANGUAGE)
                        .cacheControl(CacheControl.noCache().cachePrivate());
        var languages = request.headers().firstHeader(HttpHeaders.ACCEPT_LANGUAGE);
        return bundle.get()
                .document(entryPoint, shop.get(), head, languages)
                .answer(request, response);
    }
}

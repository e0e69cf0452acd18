package com.winemall.gateway.frontend;

import static org.springframework.web.reactive.function.server.RequestPredicates.methods;
import static org.springframework.web.reactive.function.server.RequestPredicates.path;

import java.net.URI;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// A stable wine image URL for emails. It redirects to the current photo, or to a placeholder
/// bottle, so images in sent emails never break.
@Configuration(proxyBeanMethods = false)
class WinePictureRoute {

    private static final CacheControl TEN_MINUTES = CacheControl.maxAge(Duration.ofMinutes(10));

    private final HtmlHeadFactory heads;
    private final CatalogueClient catalogue;

    WinePictureRoute(HtmlHeadFactory heads, CatalogueClient catalogue) {
        this.heads = heads;
        this.catalogue = catalogue;
    }

    /// This route precedes the catch-all 404 route in [FrontendRoutes].
    @Bean
    @Order(0)
    RouterFunction<ServerResponse> winePictures() {
        return RouterFunctions.route(
                methods(HttpMethod.GET, HttpMethod.HEAD)
                        .and(path(HtmlHeadFactory.WINE + "/picture")),
                this::redirect);
    }

    private Mono<ServerResponse> redirect(ServerRequest request) {
        var picture =
                heads.isOpenToAll()
                        ? catalogue.wine(request.pathVariable("id")).map(HtmlHeadFactory::picture)
                        : Mono.<String>empty();
        // CatalogueClient has logged the cause of an error. The fallback must not be cached.
        return picture.defaultIfEmpty(HtmlHeadFactory.ANY_BOTTLE)
                .flatMap(path -> redirectTo(path, TEN_MINUTES))
                .onErrorResume(_ -> redirectTo(HtmlHeadFactory.ANY_BOTTLE, CacheControl.noStore()));
    }

    private static Mono<ServerResponse> redirectTo(String path, CacheControl caching) {
        return ServerResponse.status(HttpStatus.FOUND)
                .location(URI.create(path))
                .cacheControl(caching)
                .build();
    }
}

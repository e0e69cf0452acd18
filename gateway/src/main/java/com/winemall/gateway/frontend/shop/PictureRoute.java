package com.winemall.gateway.frontend.shop;

import com.winemall.gateway.server.DirectRoute;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.sections.Branding;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/// Serves the logo and the picture of a sale, which every visitor loads during a spike. Errors, and
/// the requests that need CORS headers, are left to [ShopController].
@Component
class PictureRoute implements DirectRoute {

    private final PublishedFileCache published;

    PictureRoute(PublishedFileCache published) {
        this.published = published;
    }

    @Override
    public String name() {
        return "pictures";
    }

    @Override
    public boolean matches(HttpMethod method, String path) {
        return method.equals(HttpMethod.GET) && path.startsWith(Branding.PICTURES);
    }

    @Override
    public boolean accepts(HttpServerRequest request) {
        return !request.requestHeaders().contains(HttpHeaders.ORIGIN);
    }

    @Override
    public Mono<Void> handle(NettyExchange exchange) {
        return published
                .picture(exchange.path().substring(Branding.PICTURES.length()))
                .map(picture -> send(exchange, picture))
                .onErrorReturn(ResponseStatusException.class, exchange.fallThrough())
                .flatMap(response -> response);
    }

    private static Mono<Void> send(NettyExchange exchange, PublishedFileCache.Picture picture) {
        exchange.responseHeaders().set(HttpHeaders.CONTENT_TYPE, picture.type());
        exchange.responseHeaders().setCacheControl(ShopController.FOREVER);
        return exchange.send(HttpStatus.OK.value(), picture.content());
    }
}

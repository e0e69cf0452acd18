package com.winemall.gateway.frontend;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.boot.reactor.netty.NettyRouteProvider;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/// Serves static assets directly from Netty, bypassing Spring. They make up three quarters of peak
/// requests and need no filters.
final class AssetRoutes implements NettyRouteProvider {

    private final Supplier<Bundle> bundle;

    AssetRoutes(Supplier<Bundle> bundle) {
        this.bundle = bundle;
    }

    /// An unknown asset falls through to Spring, which returns a problem document.
    @Override
    public HttpServerRoutes apply(HttpServerRoutes routes) {
        return routes.route(request -> find(request) != null, this::send);
    }

    private Bundle.@Nullable Asset find(HttpServerRequest request) {
        var method = request.method();
        return request.uri().startsWith(Bundle.ASSETS)
                        && (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD))
                ? bundle.get()
                        .asset(request.uri().substring(Bundle.ASSETS.length()).split("\\?", 2)[0])
                : null;
    }

    private Publisher<Void> send(HttpServerRequest request, HttpServerResponse response) {
        var asset = Objects.requireNonNull(find(request));
        boolean isGzipped =
                CompressedBody.acceptsGzip(
                        request.requestHeaders().get(HttpHeaderNames.ACCEPT_ENCODING));
        var body = Unpooled.wrappedBuffer(isGzipped ? asset.gzipped() : asset.plain());
        if (isGzipped) {
            response.header(HttpHeaderNames.CONTENT_ENCODING, "gzip");
        }
        return response.header(HttpHeaderNames.CONTENT_TYPE, asset.type())
                .header(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(body.readableBytes()))
                .header(HttpHeaderNames.CACHE_CONTROL, "max-age=31536000, public, immutable")
                .header(HttpHeaderNames.VARY, "Accept-Encoding")
                .header("X-Content-Type-Options", "nosniff")
                .sendObject(body);
    }
}

package com.winemall.gateway.server;

import com.winemall.settings.installation.ShopUrl;
import io.netty.handler.codec.http.HttpRequest;
import java.net.InetSocketAddress;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import reactor.netty.http.server.ConnectionInfo;

/// Applies the scheme and port of `winemall.shop.url` to requests for the shop's host. A proxy
/// terminates TLS and may drop the port from `Host`, but origin checks, cookies and payment return
/// URLs need both. Requests for another host or port, such as a forwarded port, are unchanged.
@Component
class ShopOrigin {

    private final @Nullable URI shop;

    ShopOrigin(ShopUrl url) {
        this.shop = url.configured().orElse(null);
    }

    /// Returns what the filters and routes take for the request's origin, and sets its `Host`.
    ConnectionInfo apply(ConnectionInfo connection, HttpRequest request) {
        if (shop == null || !isFor(shop, request.headers().get(HttpHeaders.HOST))) {
            return connection;
        }
        request.headers().set(HttpHeaders.HOST, shop.getAuthority());
        int port =
                shop.getPort() == -1
                        ? ConnectionInfo.getDefaultHostPort(shop.getScheme())
                        : shop.getPort();
        var host = InetSocketAddress.createUnresolved(shop.getHost(), port);
        return connection.withScheme(shop.getScheme()).withHostAddress(host, shop.getHost(), port);
    }

    private static boolean isFor(URI shop, @Nullable String host) {
        return shop.getHost().equalsIgnoreCase(host) || shop.getAuthority().equalsIgnoreCase(host);
    }
}

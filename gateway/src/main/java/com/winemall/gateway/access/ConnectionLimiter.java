package com.winemall.gateway.access;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.ClientAddressResolver;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.stereotype.Component;
import reactor.netty.http.server.HttpServer;

/// Limits the TCP connections of clients that reach the gateway without a proxy. The connections of
/// a trusted proxy belong to all its clients, so they are not counted.
@Component
class ConnectionLimiter implements NettyServerCustomizer {

    private static final int CONNECTIONS_MAX = 60_000;
    private static final int PER_ADDRESS_MAX = 3_000;

    /// Exceeds the per-IP limit, so one address cannot evict all other connections.
    private static final int IDLE_MAX = 4_000;

    private static final AttributeKey<Boolean> DIRECT = AttributeKey.valueOf("winemall.direct");

    private final Quota connections;
    private final ClientAddressResolver clientAddressResolver;

    ConnectionLimiter(QuotaFactory quotas, ClientAddressResolver clientAddressResolver) {
        this.connections = quotas.create("connections", CONNECTIONS_MAX, PER_ADDRESS_MAX);
        this.clientAddressResolver = clientAddressResolver;
    }

    @Override
    public HttpServer apply(HttpServer server) {
        return server.doOnChannelInit((_, channel, _) -> count(channel))
                .childObserve(
                        new IdleConnectionEvictor(IDLE_MAX, channel -> channel.hasAttr(DIRECT)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a connection to close
    private void count(Channel channel) {
        if (channel.remoteAddress() instanceof InetSocketAddress peer
                && !clientAddressResolver.isTrusted(peer.getAddress())) {
            var lease = connections.tryTake(new Client(null, peer.getAddress()));
            if (lease == null) {
                channel.close();
            } else {
                channel.attr(DIRECT).set(true);
                channel.closeFuture().addListener(_ -> lease.close());
            }
        }
    }
}

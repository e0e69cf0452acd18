package com.winemall.gateway.server;

import com.winemall.gateway.client.ClientAddressResolver;
import com.winemall.gateway.client.PrivateAddressLog;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import java.time.Duration;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// How the web server accepts connections and requests.
@Configuration(proxyBeanMethods = false)
public class ServerConfiguration {

    /// The whole body of a request has to arrive within this time.
    public static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);

    private static final int ACCEPTED_AT_ONCE = 256;

    /// The web server finds a request's client and origin, so all filters and routes see the same.
    @Bean
    NettyServerCustomizer clientAndOrigin(
            ClientAddressResolver clientAddressResolver,
            ShopOrigin shop,
            PrivateAddressLog privateAddresses) {
        return server ->
                server.forwarded((connection, request) -> {
                    var resolved =
                            shop.apply(
                                    clientAddressResolver.forwarded(connection, request), request);
                    var client = resolved.getRemoteAddress();
                    if (client != null) {
                        privateAddresses.record(resolved.getHostName(), client.getAddress());
                    }
                    return resolved;
                });
    }

    /// Closes connections of clients that announce a body and do not send it, even if the gateway
    /// does not read that body.
    @Bean
    NettyServerCustomizer bodyTimeout() {
        return server -> server.requestTimeout(BODY_TIMEOUT);
    }

    /// With epoll, Netty 4.2 accepts only one connection in each round of an event loop, because it
    /// concludes from the number of bytes read that no others wait. On busy processors, thousands
    /// would then wait in the kernel, where the gateway cannot distinguish a payment from a page
    /// load.
    @Bean
    NettyServerCustomizer acceptorCustomizer() {
        var accepting = new ServerChannelRecvByteBufAllocator();
        accepting.respectMaybeMoreData(false).maxMessagesPerRead(ACCEPTED_AT_ONCE);
        return server -> server.option(ChannelOption.RECVBUF_ALLOCATOR, accepting);
    }
}

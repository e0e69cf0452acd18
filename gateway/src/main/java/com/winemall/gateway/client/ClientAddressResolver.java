package com.winemall.gateway.client;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Component;
import reactor.netty.http.server.ConnectionInfo;

/// Reads the client IP and scheme from `X-Forwarded-For` and `X-Forwarded-Proto`, but only from
/// trusted proxies. The framework's handler uses the first address, which the client can spoof.
/// This one uses the last address that is not a trusted proxy.
@Component
public class ClientAddressResolver {

    private static final Logger log = LoggerFactory.getLogger(ClientAddressResolver.class);

    private static final int HOPS_MAX = 10;

    private final List<IpSubnetFilterRule> networks;
    private final AtomicBoolean warned = new AtomicBoolean();

    /// @param trustedProxies the networks whose `X-Forwarded-For` is trusted, in CIDR notation such
    ///   as `10.0.0.0/8`
    @ConfigurationProperties("winemall.limits")
    record Settings(@DefaultValue List<String> trustedProxies) {}

    ClientAddressResolver(Settings settings) {
        this.networks =
                settings.trustedProxies().stream().map(ClientAddressResolver::network).toList();
    }

    public ConnectionInfo forwarded(ConnectionInfo connection, HttpRequest request) {
        var proxy = connection.getRemoteAddress();
        if (proxy == null) {
            return connection;
        }
        if (!isTrusted(proxy.getAddress())) {
            warnOnceIfPrivateProxy(proxy.getAddress(), request);
            return connection;
        }
        var client = client(proxy.getAddress(), request.headers());
        var scheme = request.headers().get("X-Forwarded-Proto");
        return connection
                .withRemoteAddress(new InetSocketAddress(client, proxy.getPort()))
                .withScheme("https".equalsIgnoreCase(scheme) ? "https" : "http");
    }

    /// A proxy in a private network is most likely the shop's own.
    private void warnOnceIfPrivateProxy(InetAddress peer, HttpRequest request) {
        if (PrivateAddressLog.isPrivate(peer)
                && request.headers().contains("X-Forwarded-For")
                && warned.compareAndSet(false, true)) {
            log.atWarn()
                    .addKeyValue("proxy", peer.getHostAddress())
                    .log(
                            "X-Forwarded-For ignored; all clients of this proxy share one rate"
                                    + " limit. Add its network to winemall.limits.trusted-proxies");
        }
    }

    InetAddress client(InetAddress remote, HttpHeaders headers) {
        if (!isTrusted(remote)) {
            return remote;
        }
        var address = remote;
        var hops = String.join(",", headers.getAll("X-Forwarded-For")).split(",", -1);
        for (int i = hops.length - 1; i >= Math.max(0, hops.length - HOPS_MAX); i--) {
            var hop = NetUtil.createInetAddressFromIpAddressString(hops[i].strip());
            if (hop == null) {
                return address;
            }
            address = hop;
            if (!isTrusted(hop)) {
                return hop;
            }
        }
        return address;
    }

    public boolean isTrusted(InetAddress address) {
        var socket = new InetSocketAddress(address, 0);
        return networks.stream().anyMatch(network -> network.matches(socket));
    }

    private static IpSubnetFilterRule network(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException("not a network like 10.0.0.0/8: " + text);
        }
        return new IpSubnetFilterRule(
                text.substring(0, slash),
                Integer.parseInt(text.substring(slash + 1)),
                IpFilterRuleType.ACCEPT);
    }
}

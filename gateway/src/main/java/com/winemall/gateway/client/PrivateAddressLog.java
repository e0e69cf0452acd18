package com.winemall.gateway.client;

import com.winemall.settings.installation.ShopUrl;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Warns if a request for the shop's public host resolves to a private client address. That is the
/// address of a proxy or of Docker's bridge, so all visitors behind it share one rate limit. Health
/// checks and internal callers use other host names.
@Component
public class PrivateAddressLog {

    private static final Logger log = LoggerFactory.getLogger(PrivateAddressLog.class);
    private static final Duration INTERVAL = Duration.ofHours(1);

    /// Names without a dot, and the domains that are reserved for private use.
    private static final Pattern PRIVATE_NAME =
            Pattern.compile("[^.]+|.+\\.(localhost|local|internal|test|home\\.arpa)");

    private final @Nullable String publicHost;
    private final InstantSource clock;
    private final AtomicReference<Instant> silentUntil = new AtomicReference<>(Instant.MIN);

    PrivateAddressLog(ShopUrl url, InstantSource clock) {
        this.publicHost =
                url.configured().map(URI::getHost).filter(PrivateAddressLog::isPublic).orElse(null);
        this.clock = clock;
    }

    /// @param host the requested host, without its port
    /// @param client the client's address, after trusted proxies
    public void record(String host, InetAddress client) {
        if (!host.equalsIgnoreCase(publicHost) || !isPrivate(client)) {
            return;
        }
        var now = clock.instant();
        var until = silentUntil.getAndUpdate(it -> now.isBefore(it) ? it : now.plus(INTERVAL));
        if (!now.isBefore(until)) {
            log.atWarn()
                    .addKeyValue("clientIp", client.getHostAddress())
                    .log(
                            "public request resolved to a private address; all visitors behind it"
                                    + " share one rate limit. If it is Docker's bridge, enable IPv6"
                                    + " on the Docker network. If it is a proxy, make it send"
                                    + " X-Forwarded-For and add its network to"
                                    + " winemall.limits.trusted-proxies");
        }
    }

    /// Loopback, link-local, RFC 1918 and unique local (`fc00::/7`) addresses.
    static boolean isPrivate(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || (address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc);
    }

    private static boolean isPublic(String host) {
        var literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal == null ? !PRIVATE_NAME.matcher(host).matches() : !isPrivate(literal);
    }
}

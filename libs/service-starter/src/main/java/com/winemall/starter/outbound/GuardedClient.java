package com.winemall.starter.outbound;

import com.winemall.starter.outbound.CallResult.NoResponse;
import com.winemall.starter.outbound.CallResult.Responded;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.http.client.InetAddressFilter;

/// An HTTP client with protection against server-side request forgery (SSRF). It connects only to
/// public addresses and to the operator's allowlist. The check runs in the connection's DNS
/// resolver, which prevents DNS rebinding, and also applies to redirect targets.
///
/// A blocked address, a timeout or an unreachable host is returned as a [CallResult], not thrown.
/// This class is thread-safe.
public final class GuardedClient implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(GuardedClient.class);

    private static final int REDIRECTS_MAX = 3;
    private static final int LINE_LENGTH_MAX = 8192;

    private final String name;
    private final int callsMax;
    private final boolean allowsPlainHttp;
    private final InetAddressFilter allowed;

    /// Platform threads, because a slow DNS lookup would pin the carrier of a virtual thread.
    private final ExecutorService threads;

    private @Nullable CloseableHttpClient http;

    /// @param name the client name in logs and thread names
    /// @param privateNetworks the allowlist of private CIDR ranges, such as `10.1.0.0/16`
    /// @param callsMax the maximum number of concurrent requests (bulkhead)
    public GuardedClient(String name, List<String> privateNetworks, int callsMax) {
        this.name = name;
        this.callsMax = callsMax;
        this.allowsPlainHttp = !privateNetworks.isEmpty();
        var external = InetAddressFilter.externalAddresses();
        this.allowed =
                privateNetworks.isEmpty()
                        ? external
                        : external.or(privateNetworks.toArray(String[]::new));
        this.threads =
                Executors.newCachedThreadPool(
                        Thread.ofPlatform().name(name + "-call-", 0).daemon().factory());
    }

    /// Validates a URL without a DNS lookup. Plain HTTP is allowed only if the operator has named
    /// private networks.
    public boolean allows(String url) {
        try {
            var uri = new URI(url);
            boolean isSchemeAllowed =
                    "https".equals(uri.getScheme())
                            || ("http".equals(uri.getScheme()) && allowsPlainHttp);
            return isSchemeAllowed
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getPort() <= 65_535
                    && isNameOrAllowedAddress(uri.getHost());
        } catch (URISyntaxException _) {
            return false;
        }
    }

    private boolean isNameOrAllowedAddress(String host) {
        try {
            return allowed.matches(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return true;
        }
    }

    public CallResult get(URI url, Map<String, String> headers, Limits limits) {
        return call(url, HttpGet::new, headers, limits);
    }

    public CallResult post(URI url, Map<String, String> headers, byte[] json, Limits limits) {
        return call(
                url,
                target -> {
                    var request = new HttpPost(target);
                    request.setEntity(new ByteArrayEntity(json, ContentType.APPLICATION_JSON));
                    return request;
                },
                headers,
                limits);
    }

    private CallResult call(
            URI url,
            Function<URI, HttpUriRequestBase> requestTo,
            Map<String, String> headers,
            Limits limits) {
        long end = System.nanoTime() + limits.timeout().toNanos();
        var target = url;
        for (int redirects = 0; allows(target.toString()); redirects++) {
            var request = requestTo.apply(target);
            headers.forEach(request::setHeader);
            var hop = await(request, limits, end);
            if (hop.next() == null || redirects == REDIRECTS_MAX) {
                return hop.result();
            }
            target = hop.next();
        }
        return NoResponse.ADDRESS_NOT_ALLOWED;
    }

    private Hop await(HttpUriRequestBase request, Limits limits, long endNanos) {
        try {
            return threads.submit(() -> exchange(request, limits))
                    .get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return new Hop(NoResponse.TIMED_OUT, null);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            // The exception's message may have the URL, in which some hosts keep a token.
            log.atInfo()
                    .addKeyValue("client", name)
                    .addKeyValue("reason", cause.getClass().getSimpleName())
                    .log("outbound request failed");
            return new Hop(
                    cause instanceof AddressNotAllowedException
                            ? NoResponse.ADDRESS_NOT_ALLOWED
                            : NoResponse.UNREACHABLE,
                    null);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Hop(NoResponse.TIMED_OUT, null);
        } finally {
            // This closes the connection, unless the response was read to its end. Closing the
            // response would read all of it.
            request.cancel();
        }
    }

    private Hop exchange(HttpUriRequestBase request, Limits limits)
            throws IOException, URISyntaxException {
        var response = http().executeOpen(null, request, null);
        var body =
                response.getEntity() == null
                        ? new byte[0]
                        : response.getEntity().getContent().readNBytes(limits.bodyBytesMax());
        var location = response.getFirstHeader("Location");
        return new Hop(
                new Responded(response.getCode(), body),
                limits.redirects().contains(response.getCode()) && location != null
                        ? request.getUri().resolve(location.getValue())
                        : null);
    }

    /// Initialised lazily to keep it out of startup.
    private synchronized CloseableHttpClient http() {
        if (http == null) {
            var limits =
                    Http1Config.custom()
                            .setMaxHeaderCount(100)
                            .setMaxLineLength(LINE_LENGTH_MAX)
                            .build();
            var connections =
                    PoolingHttpClientConnectionManagerBuilder.create()
                            .setDnsResolver(new CheckingResolver())
                            .setConnectionFactory(
                                    ManagedHttpClientConnectionFactory.builder()
                                            .http1Config(limits)
                                            .build())
                            .setMaxConnPerRoute(callsMax)
                            .setMaxConnTotal(2 * callsMax)
                            .setDefaultConnectionConfig(
                                    ConnectionConfig.custom()
                                            .setConnectTimeout(5, TimeUnit.SECONDS)
                                            .setValidateAfterInactivity(500, TimeUnit.MILLISECONDS)
                                            .build())
                            .build();
            http =
                    HttpClients.custom()
                            .setConnectionManager(connections)
                            // A proxy would resolve the name itself.
                            .setRoutePlanner(new DefaultRoutePlanner(null))
                            .setUserAgent("WineMall")
                            .disableRedirectHandling()
                            .disableAutomaticRetries()
                            .disableCookieManagement()
                            .disableContentCompression()
                            .build();
        }
        return http;
    }

    @Override
    public synchronized void close() {
        threads.shutdown();
        if (http != null) {
            http.close(CloseMode.IMMEDIATE);
        }
    }

    private final class CheckingResolver extends SystemDefaultDnsResolver {

        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            var addresses =
                    Stream.of(super.resolve(host))
                            .filter(allowed::matches)
                            .toArray(InetAddress[]::new);
            if (addresses.length == 0) {
                throw new AddressNotAllowedException();
            }
            return addresses;
        }
    }

    private static final class AddressNotAllowedException extends UnknownHostException {}

    /// @param timeout the overall timeout, from the DNS lookup to the end of the last response
    /// @param bodyBytesMax the maximum number of response bytes to read
    /// @param redirects the statuses that are followed, with the same method and headers
    public record Limits(Duration timeout, int bodyBytesMax, Set<Integer> redirects) {}

    /// @param next the redirect target to follow, if any
    private record Hop(CallResult result, @Nullable URI next) {}
}

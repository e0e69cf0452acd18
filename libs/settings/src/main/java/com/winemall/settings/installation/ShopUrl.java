package com.winemall.settings.installation;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The shop's public URL.
///
/// @param url the scheme, host and port, such as `https://shop.example:8443`; empty if not set
@ConfigurationProperties("winemall.shop")
public record ShopUrl(@DefaultValue("") String url) {

    private static final URI GATEWAY = URI.create("http://localhost:8080");
    private static final Pattern ORIGIN =
            Pattern.compile("https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?");
    private static final Pattern DEFAULT_PORT = Pattern.compile("(http://.*):80|(https://.*):443");

    /// Normalises the URL to the form of a browser's `Origin` header.
    public ShopUrl {
        url = url.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!url.isEmpty()
                && (!ORIGIN.matcher(url).matches() || URI.create(url).getHost() == null)) {
            throw new IllegalArgumentException(
                    "winemall.shop.url has to be a scheme, a host and perhaps a port, without a"
                            + " path: https://shop.example");
        }
        if (DEFAULT_PORT.matcher(url).matches()) {
            url = url.substring(0, url.lastIndexOf(':'));
        }
    }

    public Optional<URI> configured() {
        return url.isEmpty() ? Optional.empty() : Optional.of(URI.create(url));
    }

    /// Returns the base URL for links, without a trailing slash. Defaults to the local gateway.
    public URI base() {
        return configured().orElse(GATEWAY);
    }

    /// Whether this may be the shop's origin. Any origin may be if the URL is not set.
    public boolean allows(String origin) {
        return url.isEmpty() || url.equals(origin);
    }
}

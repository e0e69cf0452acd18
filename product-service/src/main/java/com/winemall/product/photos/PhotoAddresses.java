package com.winemall.product.photos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the addresses of photos as lists of wines have them.
public final class PhotoAddresses {

    /// One address more than a wine has room for is kept, so that the surplus is reported to staff.
    public static final int PER_WINE_MAX = PhotoRepository.MAX + 1;

    private static final int LENGTH_MAX = 2_000;

    /// A separator counts only before the next address, because an address may contain commas and
    /// spaces itself.
    private static final Pattern SEPARATOR =
            Pattern.compile("(?i)[\\s,;|]{1,10}(?=(?:https?:)?//)");

    private static final Pattern START = Pattern.compile("(?i)^(https?:)?//");

    /// Browsers encode these characters by themselves, so other shops export them as they are.
    private static final Pattern TO_ENCODE =
            Pattern.compile("[^\\w.~:/?#@!$&'()*+,;=%-]|%(?!\\p{XDigit}{2})");

    private PhotoAddresses() {}

    /// Returns the addresses in a cell. Other text is returned too, so that it is reported to
    /// staff.
    public static List<String> in(String cell) {
        return SEPARATOR
                .splitAsStream(cell)
                .map(it -> it.replaceAll("\\p{Cntrl}", " ").strip())
                .filter(it -> !it.isEmpty())
                .map(it -> it.length() > LENGTH_MAX ? it.substring(0, LENGTH_MAX) + "…" : it)
                .toList();
    }

    /// Returns empty if the text is not an address on the web.
    static Optional<URI> parse(String address) {
        var start = START.matcher(address);
        if (!start.find() || address.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        var scheme = start.group(1) == null ? "https:" : start.group(1).toLowerCase(Locale.ROOT);
        var encoded =
                TO_ENCODE
                        .matcher(address.substring(start.end()))
                        .replaceAll(it -> URLEncoder.encode(it.group(), UTF_8).replace("+", "%20"));
        try {
            return Optional.of(new URI(scheme + "//" + encoded)).filter(it -> it.getHost() != null);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    static String hostOf(String address) {
        return parse(address)
                .map(it -> it.getHost().toLowerCase(Locale.ROOT))
                .filter(it -> it.length() <= 255)
                .orElse("");
    }
}

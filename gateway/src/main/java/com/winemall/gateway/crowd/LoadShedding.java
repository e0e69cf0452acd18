package com.winemall.gateway.crowd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.web.util.HtmlUtils.htmlEscape;

import com.winemall.gateway.access.PublicPaths;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.RequestFilter;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Look;
import com.winemall.settings.Messages;
import com.winemall.settings.ShopSettings;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Refuses requests of a low [Priority] while the gateway is overloaded. That happens before a
/// route is looked for, a token is verified or Redis is asked, so a refusal is cheap.
@Component
@Order(3)
class LoadShedding implements RequestFilter {

    /// This is the lowest urgency in the header `Priority` (RFC 9218). Pages send it when they
    /// poll.
    private static final String BACKGROUND = "u=7";

    private static final String VISITORS_CONNECTION = "/api/live";

    /// These calls are public like the catalogue, but a customer cannot order without them.
    private static final Set<String> CHECKOUT_CALLS =
            Set.of("/api/checkout", "/api/addresses/rules");

    /// The busy page reloads itself after a delay that varies, so that the browsers do not all come
    /// back at once.
    private static final int RELOAD_SECONDS_MIN = 2;

    private static final int RELOAD_TIMES = 5;

    private static final Messages TEXTS = Messages.named("gateway");

    /// The page has all of the shop's languages, so that a refusal costs no work.
    private final Supplier<byte[]> busyPage;

    private final LoadMonitor load;
    private final Map<Priority, Counter> shed = new EnumMap<>(Priority.class);
    private final AtomicInteger documents = new AtomicInteger();

    LoadShedding(LoadMonitor load, MeterRegistry meters, CurrentSettings settings) {
        this.busyPage = settings.derive(LoadShedding::writeBusyPage);
        this.load = load;
        for (var priority : List.of(Priority.WATCHING, Priority.BROWSING)) {
            shed.put(
                    priority,
                    Counter.builder("winemall.requests.shed")
                            .description("Requests that were refused because of overload")
                            .tag("priority", priority.name())
                            .register(meters));
        }
    }

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        var priority = priorityOf(exchange);
        if (load.admits(priority)) {
            return countsAsLoad(exchange)
                    ? load.countRequest(exchange, () -> next.filter(exchange))
                    : next.filter(exchange);
        }
        Objects.requireNonNull(shed.get(priority)).increment();
        return isForDocument(exchange.headers())
                ? exchange.send(
                        HttpStatus.SERVICE_UNAVAILABLE.value(),
                        busyPage(exchange.responseHeaders()))
                : exchange.unavailable();
    }

    private static Priority priorityOf(NettyExchange exchange) {
        if (!exchange.method().equals(HttpMethod.GET)) {
            return Priority.BUYING;
        }
        var headers = exchange.headers();
        var path = exchange.path();
        if (BACKGROUND.equals(headers.getFirst("Priority")) || path.equals(VISITORS_CONNECTION)) {
            return Priority.WATCHING;
        }
        // The merchant's pictures are only decoration, and are the largest part of a sale's page.
        if (path.startsWith(Look.PICTURES)) {
            return Priority.WATCHING;
        }
        // Customers pay on these pages, and return to them from the payment provider.
        if (path.startsWith("/orders/") || path.startsWith("/pay/")) {
            return Priority.BUYING;
        }
        if (CHECKOUT_CALLS.contains(path)) {
            return Priority.BUYING;
        }
        return isUpgrade(headers) || isForDocument(headers) || callsTheCatalogue(exchange)
                ? Priority.BROWSING
                : Priority.BUYING;
    }

    /// A response from the micro-cache costs little more than a refusal, and its calls have a
    /// quota. A request beyond that quota comes here again, without its direct route.
    private static boolean callsTheCatalogue(NettyExchange exchange) {
        return exchange.directRoute() == null
                && exchange.path().startsWith("/api/")
                && PublicPaths.include(HttpMethod.GET, exchange.parsedPath());
    }

    /// Only GET requests without a body count as load. A client could announce a body and never
    /// send it, and so fake an overload. Direct requests share their calls to services, so they do
    /// not pile up there.
    private static boolean countsAsLoad(NettyExchange exchange) {
        var headers = exchange.headers();
        return exchange.directRoute() == null
                && exchange.method().equals(HttpMethod.GET)
                && !isUpgrade(headers)
                && headers.getContentLength() <= 0
                && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING);
    }

    private static boolean isUpgrade(HttpHeaders headers) {
        return headers.getUpgrade() != null;
    }

    private static boolean isForDocument(HttpHeaders headers) {
        var accepted = headers.getFirst(HttpHeaders.ACCEPT);
        return accepted != null && accepted.startsWith(MediaType.TEXT_HTML_VALUE);
    }

    /// Sets the headers of the busy page, and returns its body. Browsers ignore `Retry-After`, but
    /// obey `Refresh`.
    private byte[] busyPage(HttpHeaders headers) {
        var seconds =
                Integer.toString(
                        RELOAD_SECONDS_MIN
                                + Math.floorMod(documents.getAndIncrement(), RELOAD_TIMES));
        headers.setContentType(MediaType.TEXT_HTML);
        headers.setCacheControl("no-store");
        headers.set(HttpHeaders.RETRY_AFTER, seconds);
        headers.set("Refresh", seconds);
        return busyPage.get();
    }

    private static byte[] writeBusyPage(ShopSettings shop) {
        var title = htmlEscape(TEXTS.forUnknownReader(shop, "busy.title"), UTF_8.name());
        return """
        <!doctype html>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <link rel="icon" href="data:," />
        <title>%s</title>
        %s
        """
                .formatted(title, busyParagraphs(shop))
                .getBytes(UTF_8);
    }

    private static String busyParagraphs(ShopSettings shop) {
        return shop.offeredLanguages().stream()
                .map(it ->
                        "<p lang=\"%s\">%s</p>"
                                .formatted(
                                        it, htmlEscape(TEXTS.get(it, "busy.text"), UTF_8.name())))
                .collect(Collectors.joining("\n"));
    }
}

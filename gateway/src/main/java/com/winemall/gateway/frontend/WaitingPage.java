package com.winemall.gateway.frontend;

import static com.winemall.gateway.frontend.PlainPage.text;

import com.winemall.contracts.Language;
import com.winemall.gateway.frontend.AvailabilityCache.Availability;
import com.winemall.gateway.overload.Admission;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.http.Backpressure;
import com.winemall.settings.sections.Branding;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

/// The page of the virtual waiting room. It has no script and downloads nothing.
final class WaitingPage {

    private static final Pattern PRINTABLE = Pattern.compile("\\p{Graph}+");

    private static final String STYLE =
            """
            strong{display:block;font-size:3rem}
            #sold-out{font-weight:600;padding:1rem;border:2px solid var(--accent)}
            progress{width:100%;height:1.5rem;accent-color:var(--accent)}
            """;

    private final PlainPage page;
    private final Map<Language, Template> templates = new ConcurrentHashMap<>();

    WaitingPage(Branding branding) {
        this.page = new PlainPage(branding, STYLE, "");
    }

    Mono<Void> send(
            NettyExchange exchange,
            Language language,
            Admission.Waiting waiting,
            Availability availability) {
        var template = templates.computeIfAbsent(language, this::template);
        var ahead = String.format(language.locale(), "%,d", waiting.ahead());
        var html =
                template.start()
                        + template.notice(availability)
                        + template.label()
                        + ahead
                        + "</strong><progress max=\"100\" value=\""
                        + waiting.percent()
                        + "\"></progress>"
                        + template.end();
        return send(exchange, html, waiting.refreshSeconds());
    }

    Mono<Void> send(NettyExchange exchange, Language language, Admission.Full full) {
        var html = templates.computeIfAbsent(language, this::template).full();
        return send(exchange, html, full.refreshSeconds());
    }

    /// Browsers ignore `Retry-After`, but obey `Refresh`. It names the URL, because Chromium would
    /// otherwise only scroll if the address has a fragment.
    private Mono<Void> send(NettyExchange exchange, String html, int refreshSeconds) {
        var query = PRINTABLE.matcher(exchange.query()).matches() ? "?" + exchange.query() : "";
        var headers = exchange.responseHeaders();
        headers.setAll(Backpressure.HEADERS);
        headers.set(HttpHeaders.RETRY_AFTER, Integer.toString(refreshSeconds));
        headers.set("Refresh", refreshSeconds + "; url=" + exchange.path() + query);
        return page.send(exchange, HttpStatus.SERVICE_UNAVAILABLE, html);
    }

    private Template template(Language language) {
        return new Template(
                page.start(language, "title"),
                "<p id=\"sold-out\">" + text(language, "soldOut") + "</p>",
                "<p id=\"sold-out\">" + text(language, "waitlist") + "</p>",
                "<label>" + text(language, "ahead") + " <strong>",
                "</label><p>" + text(language, "text") + "</p></main>",
                page.start(language, "fullTitle")
                        + "<p>"
                        + text(language, "fullText")
                        + "</p></main>");
    }

    /// The HTML before and after a visitor's progress, and the whole page of a full room.
    private record Template(
            String start, String soldOut, String waitlist, String label, String end, String full) {

        String notice(Availability availability) {
            return switch (availability) {
                case Availability.Open _ -> "";
                case Availability.SoldOut _ -> soldOut;
                case Availability.Waitlist _ -> waitlist;
            };
        }
    }
}

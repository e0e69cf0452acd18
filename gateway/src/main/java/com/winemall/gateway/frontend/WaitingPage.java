package com.winemall.gateway.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.web.util.HtmlUtils.htmlEscape;

import com.winemall.contracts.Language;
import com.winemall.gateway.frontend.AvailabilityCache.Availability;
import com.winemall.gateway.overload.Admission;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.http.Backpressure;
import com.winemall.settings.language.Messages;
import com.winemall.settings.sections.Branding;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

/// The page of the virtual waiting room. It has no script and downloads nothing.
final class WaitingPage {

    private static final Messages TEXTS = Messages.named("gateway");

    private static final Pattern PRINTABLE = Pattern.compile("\\p{Graph}+");

    private static final String STYLE =
            """
            html{color-scheme:light dark;--accent:ACCENT;background:light-dark(#f4f5f1,#0f1412)}
            body{font:1rem/1.5 system-ui,sans-serif;max-width:26rem;margin:16vh auto 0;\
            padding:0 1.5rem;text-align:center;word-break:keep-all}
            header,strong{color:var(--accent);font-weight:600}
            strong{display:block;font-size:3rem}
            h1{font-size:1.5rem}
            #sold-out{font-weight:600;padding:1rem;border:2px solid var(--accent)}
            progress{width:100%;height:1.5rem;accent-color:var(--accent)}
            """;

    private final String shopName;
    private final String style;
    private final String policy;
    private final Map<Language, Template> templates = new ConcurrentHashMap<>();

    WaitingPage(Branding branding) {
        this.shopName = htmlEscape(branding.name(), UTF_8.name());
        this.style =
                STYLE.replace(
                        "ACCENT",
                        branding.palette().customProperties().getOrDefault("--accent", ""));
        this.policy =
                "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none';"
                        + " frame-ancestors 'none'; style-src 'sha256-%s'".formatted(hash(style));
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
                        + notice(language, availability)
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
        headers.set(HttpHeaders.CONTENT_TYPE, "text/html;charset=UTF-8");
        headers.set("Content-Security-Policy", policy);
        headers.setCacheControl("no-store");
        headers.setAll(Backpressure.HEADERS);
        headers.set(HttpHeaders.RETRY_AFTER, Integer.toString(refreshSeconds));
        headers.set("Refresh", refreshSeconds + "; url=" + exchange.path() + query);
        return exchange.send(HttpStatus.SERVICE_UNAVAILABLE.value(), html.getBytes(UTF_8));
    }

    private static String notice(Language language, Availability availability) {
        return switch (availability) {
            case OPEN -> "";
            case SOLD_OUT -> "<p id=\"sold-out\">" + text(language, "soldOut") + "</p>";
            case WAITLIST -> "<p id=\"sold-out\">" + text(language, "waitlist") + "</p>";
        };
    }

    private Template template(Language language) {
        return new Template(
                start(language, "title"),
                "<label>" + text(language, "ahead") + " <strong>",
                "</label><p>" + text(language, "text") + "</p></main>",
                start(language, "fullTitle") + "<p>" + text(language, "fullText") + "</p></main>");
    }

    private String start(Language language, String titleKey) {
        return """
        <!doctype html>
        <html lang="%1$s">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <link rel="icon" href="data:,">
        <title>%2$s · %3$s</title>
        <style>%4$s</style>
        <header>%3$s</header>
        <main><h1>%2$s</h1>
        """
                .formatted(language, text(language, titleKey), shopName, style);
    }

    private static String text(Language language, String key) {
        return htmlEscape(TEXTS.get(language, "waitingRoom." + key), UTF_8.name());
    }

    private static String hash(String style) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(style.getBytes(UTF_8));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The HTML before and after a visitor's progress, and the whole page of a full room.
    private record Template(String start, String label, String end, String full) {}
}

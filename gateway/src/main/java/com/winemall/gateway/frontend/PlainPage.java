package com.winemall.gateway.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.web.util.HtmlUtils.htmlEscape;

import com.winemall.contracts.Language;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.language.Messages;
import com.winemall.settings.sections.Branding;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

/// The frame of the small pages that the waiting room serves instead of the storefront.
final class PlainPage {

    private static final Messages TEXTS = Messages.named("gateway");

    private static final String STYLE =
            """
            html{color-scheme:light dark;--accent:ACCENT;background:light-dark(#f4f5f1,#0f1412)}
            body{font:1rem/1.5 system-ui,sans-serif;max-width:26rem;margin:16vh auto 0;\
            padding:0 1.5rem;text-align:center;word-break:keep-all}
            header,strong{color:var(--accent);font-weight:600}
            h1{font-size:1.5rem}
            """;

    private final String shopName;
    private final String style;
    private final String policy;

    /// @param rules the page's own styles
    /// @param permissions further directives of the Content-Security-Policy, each with a semicolon
    PlainPage(Branding branding, String rules, String permissions) {
        var accent = branding.palette().customProperties().getOrDefault("--accent", "");
        this.shopName = htmlEscape(branding.name(), UTF_8.name());
        this.style = STYLE.replace("ACCENT", accent) + rules;
        this.policy =
                "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none';"
                        + permissions
                        + " frame-ancestors 'none'; style-src 'sha256-%s'".formatted(hash(style));
    }

    /// Returns the HTML up to the heading, inside `main`.
    String start(Language language, String titleKey) {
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

    Mono<Void> send(NettyExchange exchange, HttpStatus status, String html) {
        var headers = exchange.responseHeaders();
        headers.set(HttpHeaders.CONTENT_TYPE, "text/html;charset=UTF-8");
        headers.set("Content-Security-Policy", policy);
        headers.setCacheControl("no-store");
        return exchange.send(status.value(), html.getBytes(UTF_8));
    }

    /// Returns a text of the waiting room as HTML.
    static String text(Language language, String key, Object... arguments) {
        return htmlEscape(TEXTS.get(language, "waitingRoom." + key, arguments), UTF_8.name());
    }

    private static String hash(String style) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(style.getBytes(UTF_8));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}

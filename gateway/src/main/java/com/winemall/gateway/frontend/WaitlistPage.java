package com.winemall.gateway.frontend;

import static com.winemall.gateway.frontend.PlainPage.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.springframework.web.util.HtmlUtils.htmlEscape;

import com.winemall.contracts.Language;
import com.winemall.gateway.frontend.AvailabilityCache.Availability.Waitlist;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.sections.Branding;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

/// The page for a customer who leaves the waiting room after the release has sold out. It joins the
/// waitlist with one small script and no WebSocket (ADR 107).
final class WaitlistPage {

    private static final String STYLE =
            """
            fieldset{border:0;padding:0;margin:2rem 0}
            button{font:inherit;font-weight:600;min-width:3rem;padding:.75rem 1rem;margin:.25rem;\
            color:Canvas;background:var(--accent);border:0;cursor:pointer}
            button:disabled{opacity:.6}
            h1:focus{outline:0}
            a{color:inherit}
            """;

    private static final String POSITION = "POSITION";

    private final PlainPage page;
    private final Supplier<Bundle> bundle;
    private final Map<Language, Template> templates = new ConcurrentHashMap<>();

    WaitlistPage(Branding branding, Supplier<Bundle> bundle) {
        this.page = new PlainPage(branding, STYLE, " script-src 'self'; connect-src 'self';");
        this.bundle = bundle;
    }

    Mono<Void> send(NettyExchange exchange, Language language, Waitlist waitlist) {
        var template = templates.computeIfAbsent(language, this::template);
        var buttons =
                waitlist.quantityMax() == 1
                        ? template.onlyButton()
                        : IntStream.rangeClosed(1, waitlist.quantityMax())
                                .mapToObj(it -> button(it, Integer.toString(it)))
                                .collect(joining("", template.legend(), ""));
        var html =
                template.start()
                        + "<fieldset data-release=\""
                        + htmlEscape(waitlist.releaseId(), UTF_8.name())
                        + "\">"
                        + buttons
                        + "</fieldset>"
                        + template.end()
                        + bundle.get().waitlistScript();
        return page.send(exchange, HttpStatus.OK, html);
    }

    /// The script shows the `template` element after joining, with the position in its `b`. The
    /// link reloads the page, and the visitor's pass then gets the storefront.
    private Template template(Language language) {
        var link = "<p><a href=\"\">" + text(language, "showRelease") + "</a></p>";
        return new Template(
                page.start(language, "joinTitle") + "<p>" + text(language, "joinText") + "</p>",
                button(1, text(language, "join")),
                "<legend>" + text(language, "joinQuantity") + "</legend>",
                "%1$s</main><template><h1 tabindex=\"-1\">%2$s</h1><p>%3$s</p>%1$s</template>"
                        .formatted(
                                link,
                                text(language, "joined", POSITION).replace(POSITION, "<b></b>"),
                                text(language, "joinedText")));
    }

    private static String button(int quantity, String label) {
        return "<button value=\"" + quantity + "\">" + label + "</button>";
    }

    private record Template(String start, String onlyButton, String legend, String end) {}
}

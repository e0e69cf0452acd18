package com.winemall.gateway.frontend;

import com.winemall.contracts.Language;
import com.winemall.gateway.access.AccessCookie;
import com.winemall.gateway.access.Authenticator;
import com.winemall.gateway.frontend.AvailabilityCache.Availability.Waitlist;
import com.winemall.gateway.overload.Admission;
import com.winemall.gateway.overload.WaitingRoom;
import com.winemall.gateway.server.DirectRoute;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Languages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Serves each page URL with a document from [HtmlDocumentRenderer], or with the [WaitingPage] or
/// the [WaitlistPage].
@Component
class DocumentRoute implements DirectRoute {

    private static final Pattern ID = Pattern.compile("[\\w.-]+");
    private static final Pattern LANGUAGE = Pattern.compile("(?:^|&)lang=([^&]+)");

    /// The landing pages of a traffic spike. All others skip the [WaitingRoom]: checkout, orders,
    /// the console, one-time links, and the return from a provider.
    private static final Set<String> LANDING_PAGES =
            Set.of(
                    "/",
                    "/products/{id}",
                    "/sales",
                    "/sales/{id}",
                    "/allocations",
                    "/coupons",
                    "/login",
                    "/join");

    private static final String STAFF_LOGIN_QUERY = "then=%2Fconsole";

    /// A logged-in browser has this cookie, even after its access token has expired.
    private static final String LOGIN_COOKIE = "session";

    private final Set<String> fixed = new HashSet<>();

    /// The paths that end with a variable, keyed by prefix.
    private final Map<String, String> byParent = new HashMap<>();

    private final HtmlDocumentRenderer documents;
    private final CurrentSettings settings;
    private final Authenticator authenticator;
    private final WaitingRoom room;
    private final AvailabilityCache availability;
    private final Supplier<WaitingPage> waitingPage;
    private final Supplier<WaitlistPage> waitlistPage;

    DocumentRoute(
            HtmlDocumentRenderer documents,
            Authenticator authenticator,
            CurrentSettings settings,
            WaitingRoom room,
            AvailabilityCache availability,
            Supplier<Bundle> bundle) {
        this.availability = availability;
        this.room = room;
        this.waitingPage = settings.derive(shop -> new WaitingPage(shop.branding()));
        this.waitlistPage = settings.derive(shop -> new WaitlistPage(shop.branding(), bundle));
        this.settings = settings;
        this.documents = documents;
        this.authenticator = authenticator;
        for (var page : documents.pages()) {
            if (parentOf(page).contains("{")) {
                throw new IllegalStateException("only the last segment may be a variable: " + page);
            }
            if (page.contains("{")) {
                byParent.put(parentOf(page), page);
            } else {
                fixed.add(page);
            }
        }
    }

    @Override
    public String name() {
        return "documents";
    }

    @Override
    public boolean matches(HttpMethod method, String path) {
        return (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD))
                && (fixed.contains(path)
                        || (byParent.containsKey(parentOf(path))
                                && ID.matcher(idOf(path)).matches()));
    }

    @Override
    public Mono<Void> handle(NettyExchange exchange) {
        var address = addressOf(exchange.origin(), exchange.path(), languageIn(exchange.query()));
        boolean isStaffLogin =
                address.page().equals("/login") && exchange.query().startsWith(STAFF_LOGIN_QUERY);
        if (isStaffLogin || !LANDING_PAGES.contains(address.page())) {
            // A shared cache ignores the query, and would serve the staff's login page to all.
            return send(exchange, address, isStaffLogin);
        }
        return room.enter(exchange).flatMap(admission -> respond(exchange, address, admission));
    }

    private Mono<Void> respond(NettyExchange exchange, PageAddress address, Admission admission) {
        var headers = exchange.headers();
        return switch (admission) {
            case Admission.Unrestricted _ -> send(exchange, address, false);
            case Admission.Skipped _ -> send(exchange, address, true);
            case Admission.Admitted _ -> sendAfterQueue(exchange, address);
            case Admission.Waiting waiting ->
                    waitingPage
                            .get()
                            .send(
                                    exchange,
                                    documents.languageOf(address, headers),
                                    waiting,
                                    availability.of(address));
            case Admission.Full full ->
                    waitingPage.get().send(exchange, documents.languageOf(address, headers), full);
        };
    }

    /// A visitor who is not logged in needs the storefront to join a waitlist.
    private Mono<Void> sendAfterQueue(NettyExchange exchange, PageAddress address) {
        if (availability.of(address) instanceof Waitlist waitlist
                && waitlist.quantityMax() > 0
                && exchange.cookie(LOGIN_COOKIE) != null) {
            room.expectOnlyRefresh(exchange);
            var language = documents.languageOf(address, exchange.headers());
            return waitlistPage.get().send(exchange, language, waitlist);
        }
        return send(exchange, address, true);
    }

    private Mono<Void> send(NettyExchange exchange, PageAddress address, boolean isPrivate) {
        return authenticator
                .userOf(PreloadRenderer.existFor(address.page()) ? AccessCookie.of(exchange) : null)
                .flatMap(user -> documents.of(address, exchange.headers(), user.orElse(null)))
                .map(document -> isPrivate ? document.asPrivate() : document)
                .flatMap(document ->
                        exchange.send(
                                document.status().value(),
                                document.prepareResponse(
                                        exchange.headers(), exchange.responseHeaders())));
    }

    private @Nullable Language languageIn(String query) {
        var named = LANGUAGE.matcher(query);
        return named.find()
                ? Languages.find(named.group(1))
                        .filter(settings.get().offeredLanguages()::contains)
                        .orElse(null)
                : null;
    }

    private PageAddress addressOf(String origin, String path, @Nullable Language language) {
        var page = fixed.contains(path) ? null : byParent.get(parentOf(path));
        return page == null
                ? new PageAddress(origin, path, "", language)
                : new PageAddress(origin, page, idOf(path), language);
    }

    private static String parentOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private static String idOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}

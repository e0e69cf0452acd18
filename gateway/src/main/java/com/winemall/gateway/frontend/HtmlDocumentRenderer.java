package com.winemall.gateway.frontend;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.Language;
import com.winemall.gateway.cache.AccessLevel;
import com.winemall.gateway.frontend.shop.ShopView;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.Providers;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.language.Languages;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Renders the HTML shells of the storefront and the console. Routing is client-side, so pages
/// differ only in their [HtmlHead] and preloaded responses. Each variant is cached for one second.
@Component
class HtmlDocumentRenderer {

    /// The Content Security Policy (CSP) forbids cross-origin resources, inline scripts, `eval` and
    /// framing (clickjacking). The console has its own frame for email previews.
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types";

    /// The CSP for pages that open a payment provider's window. It allows the provider's scripts,
    /// images, requests, frames and form targets.
    private static final String PAYMENT_POLICY =
            "default-src 'none'; script-src 'self' SCRIPTS; style-src 'self' 'unsafe-inline';"
                    + " img-src 'self' data: ORIGINS; connect-src 'self' ORIGINS;"
                    + " frame-src ORIGINS; form-action ORIGINS; base-uri 'none';"
                    + " frame-ancestors 'none'";

    /// These pages are public, besides those that search engines may list.
    private static final Set<String> PUBLIC_UNLISTED = Set.of("/coupons", "/login");

    private static final int VARIANTS_MAX = 100;

    private final ShopUrl shopUrl;
    private final Cache<Variant, Rendered> rendered =
            Caffeine.newBuilder().maximumSize(VARIANTS_MAX).executor(Runnable::run).build();

    private final Supplier<Bundle> bundle;
    private final Map<String, String> entryPoints;
    private final String paymentPolicy;
    private final Supplier<ShopView> shop;
    private final CurrentSettings settings;
    private final HtmlHeadFactory heads;
    private final PreloadRenderer preloads;
    private final Clock clock;

    HtmlDocumentRenderer(
            ShopUrl shopUrl,
            Supplier<Bundle> bundle,
            FrontendSettings frontendSettings,
            Providers providers,
            Supplier<ShopView> shop,
            CurrentSettings settings,
            HtmlHeadFactory heads,
            PreloadRenderer preloads,
            Clock clock) {
        this.shopUrl = shopUrl;
        this.bundle = bundle;
        this.entryPoints = bundle.get().entryPoints();
        this.shop = shop;
        this.settings = settings;
        this.heads = heads;
        this.preloads = preloads;
        this.clock = clock;
        var origins = frontendSettings.originsOf(providers);
        var scriptOrigins = frontendSettings.scriptOriginsOf(providers);
        this.paymentPolicy =
                origins.isEmpty()
                        ? POLICY
                        : PAYMENT_POLICY
                                .replace("SCRIPTS", String.join(" ", scriptOrigins))
                                .replace("ORIGINS", String.join(" ", origins));
    }

    /// The paths of `paths.json`.
    Set<String> pages() {
        return entryPoints.keySet();
    }

    /// @param user a verified token; null for a visitor who is not logged in
    Mono<HtmlDocument> of(PageAddress requested, HttpHeaders request, @Nullable Jwt user) {
        // Only the documents of listed pages depend on the id. All orders share one.
        var address =
                heads.listed().contains(requested.page())
                        ? requested
                        : new PageAddress(requested.origin(), requested.page(), "", null);
        var language = languageOf(requested, request);
        var variant = new Variant(address, language, AccessLevel.of(user));
        var now = new Moment(clock.instant().getEpochSecond(), settings.get());
        var last = rendered.getIfPresent(variant);
        return last != null && last.at().equals(now)
                ? Mono.just(last.document())
                : render(variant, now, user);
    }

    HtmlDocument notFound(String entryPoint, HttpHeaders request) {
        return notFound(entryPoint, languageOf(request));
    }

    private HtmlDocument notFound(String entryPoint, Language language) {
        return document(entryPoint, HttpStatus.NOT_FOUND, heads.unlisted(), language, false);
    }

    /// An incomplete document is not cached, because the cause may be this visitor's exhausted
    /// quota.
    private Mono<HtmlDocument> render(Variant variant, Moment now, @Nullable Jwt user) {
        var address = variant.address();
        var entryPoint = entryPointOf(address);
        // CatalogueClient has logged the cause of an error. The document is served anyway, and its
        // script then fetches the data itself.
        var head =
                heads.html(address)
                        .map(html -> new HeadFragment(html, true))
                        .onErrorResume(_ -> Mono.just(new HeadFragment(heads.plain(), false)));
        return Mono.zip(head, preloads.html(address, user), HeadFragment::and)
                .map(tags -> {
                    boolean isPublic = tags.isComplete() && isPublic(variant);
                    var document =
                            document(
                                    entryPoint,
                                    HttpStatus.OK,
                                    tags.html(),
                                    variant.language(),
                                    isPublic);
                    if (tags.isComplete()) {
                        rendered.put(variant, new Rendered(now, document));
                    }
                    return document;
                })
                .switchIfEmpty(Mono.fromSupplier(() -> notFound(entryPoint, variant.language())));
    }

    /// Prevents cache poisoning: a document links to its request's origin, which the client
    /// controls.
    private boolean isPublic(Variant variant) {
        var page = variant.address().page();
        return variant.accessLevel() == AccessLevel.VISITOR
                && shopUrl.allows(variant.address().origin())
                && heads.isOpenToAll()
                && (heads.listed().contains(page) || PUBLIC_UNLISTED.contains(page));
    }

    private HtmlDocument document(
            String entryPoint,
            HttpStatus status,
            String head,
            Language language,
            boolean isPublic) {
        var content = bundle.get().document(entryPoint, shop.get(), head, language);
        var policy = entryPoint.equals(Bundle.PAYMENT) ? paymentPolicy : POLICY;
        return new HtmlDocument(status, content, policy, isPublic);
    }

    private String entryPointOf(PageAddress address) {
        return Objects.requireNonNull(entryPoints.get(address.page()));
    }

    Language languageOf(PageAddress address, HttpHeaders request) {
        return Objects.requireNonNullElseGet(address.language(), () -> languageOf(request));
    }

    /// Negotiates the language as the page does: the browser's first language, then English, then
    /// the main language. Crawlers and other clients that send none or `*` get the main one.
    private Language languageOf(HttpHeaders request) {
        var shop = settings.get();
        var accepted = request.getFirst(HttpHeaders.ACCEPT_LANGUAGE);
        return accepted == null || accepted.startsWith("*")
                ? shop.language()
                : shop.languageFor(
                        Languages.accepted(accepted.split(",", 2)[0], shop.offeredLanguages()));
    }

    /// The cache key of a document.
    private record Variant(PageAddress address, Language language, AccessLevel accessLevel) {}

    private record Moment(long second, ShopSettings settings) {}

    private record Rendered(Moment at, HtmlDocument document) {}
}

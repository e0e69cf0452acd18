package com.winemall.gateway.frontend;

import com.winemall.contracts.Language;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Messages;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.wine.Gtin;
import com.winemall.settings.wine.WineTitles;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The [HtmlHead] of each page, in the language that its address names, or else in the shop's main
/// one.
@Component
class HtmlHeadFactory {

    static final String WINE = "/products/{id}";
    static final String RELEASE = "/sales/{id}";
    static final String CONTENT = "/pages/{id}";
    static final String ANY_BOTTLE = "/bottles/red.png";

    private static final String SCHEMA = "https://schema.org";
    private static final int DESCRIPTION_MAX = 200;
    private static final Messages TEXTS = Messages.named("gateway");

    /// The keys of the titles and descriptions, by the paths of the pages.
    private static final Map<String, String> KEYS =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("/", "wines"),
                            Map.entry(WINE, "wine"),
                            Map.entry("/sales", "releases"),
                            Map.entry(RELEASE, "release"),
                            Map.entry("/first-come", "firstCome"),
                            Map.entry(CONTENT, "content"),
                            Map.entry("/terms", "terms"),
                            Map.entry("/privacy", "privacy")));

    private final CatalogueClient catalogue;
    private final CurrentSettings settings;

    HtmlHeadFactory(CatalogueClient catalogue, CurrentSettings settings) {
        this.catalogue = catalogue;
        this.settings = settings;
    }

    private Language language(PageAddress address) {
        return Objects.requireNonNullElseGet(address.language(), settings.get()::language);
    }

    private Branding branding() {
        return settings.get().branding();
    }

    /// Returns the head tags for a page that must not be indexed.
    String unlisted() {
        return HtmlHead.unlisted(branding());
    }

    /// Returns the fallback head tags for a page whose service is unavailable.
    String plain() {
        return HtmlHead.plain(branding());
    }

    /// Returns false if only adults may see the wines, or if the shop has not opened yet.
    boolean isOpenToAll() {
        var shop = settings.get();
        return shop.opening().open() && shop.age().adultCheck() != AdultsOnly.ACCESS;
    }

    /// The paths of the pages that search engines may list.
    Set<String> listed() {
        return KEYS.keySet();
    }

    /// Returns the head tags, or empty if the wine, release or content page does not exist. Fails
    /// without a usable response from a service.
    Mono<String> html(PageAddress address) {
        var page = address.page();
        var key = KEYS.get(page);
        if (key == null || ((page.equals(WINE) || page.equals(RELEASE)) && !isOpenToAll())) {
            return Mono.just(unlisted());
        }
        return switch (page) {
            case WINE -> catalogue.wine(address.id()).flatMap(wine -> ofWine(key, address, wine));
            case RELEASE ->
                    catalogue.release(address.id()).flatMap(it -> ofRelease(key, address, it));
            case CONTENT ->
                    Mono.justOrEmpty(settings.get().content().find(address.id()))
                            .map(it -> it.title().in(language(address)))
                            .map(title ->
                                    tags(
                                            branded(
                                                    title,
                                                    title + " – " + branding().name(),
                                                    address)));
            default -> Mono.just(tags(head(page, key, address)));
        };
    }

    /// Sales and orders link to wines that are not published, but search engines must not list
    /// them.
    private Mono<String> ofWine(String key, PageAddress address, JsonNode wine) {
        return textOr(wine, "status", "PUBLISHED").equals("PUBLISHED")
                ? bestOffer(wine).map(offer -> tags(head(key, address, wine, offer)))
                : Mono.just(unlisted());
    }

    private Mono<String> ofRelease(String key, PageAddress address, JsonNode release) {
        return Mono.zip(
                catalogue.wine(release.path("productId").asString()),
                catalogue.story(address.id()),
                (wine, story) -> tags(ofRelease(key, address, wine, release, story)));
    }

    /// The story's text and picture take the place of the wine's. An offer of several wines has its
    /// own name, and neither one price nor one product.
    private HtmlHead ofRelease(
            String key, PageAddress address, JsonNode wine, JsonNode release, JsonNode story) {
        var texts = story.path("text");
        var picture =
                story.hasNonNull("picture")
                        ? Branding.PICTURES + story.path("picture").asString()
                        : picture(wine);
        if (release.path("items").size() < 2) {
            var ofWine = head(key, address, wine, offer(wine, release));
            var text = storyOr(address, texts, ofWine.description());
            return new HtmlHead(
                    ofWine.title(),
                    shortened(dateAndPrice(address, wine, release) + text),
                    branding(),
                    address,
                    address.resolve(picture),
                    ofWine.product());
        }
        var name = release.path("name").asString();
        return new HtmlHead(
                TEXTS.get(language(address), key + ".title", name),
                shortened(start(address, release) + " · " + storyOr(address, texts, name)),
                branding(),
                address,
                address.resolve(picture),
                null);
    }

    private String storyOr(PageAddress address, JsonNode texts, String otherwise) {
        return textOr(texts, language(address).code(), textOr(texts, "en", otherwise));
    }

    private String start(PageAddress address, JsonNode release) {
        var start = Instant.parse(release.path("startsAt").asString());
        return TEXTS.datePattern(language(address), "release.date")
                .format(start.atZone(settings.get().zone()));
    }

    private String tags(HtmlHead head) {
        return head.html(settings.get().offeredLanguages());
    }

    static URI absolute(ServerRequest request, String path) {
        return UriComponentsBuilder.fromUri(request.uri())
                .replacePath(path)
                .replaceQuery(null)
                .build()
                .toUri();
    }

    /// The merchant's introduction describes the home page.
    private HtmlHead head(String page, String key, PageAddress address) {
        var intro = branding().intro();
        var description =
                intro != null && page.equals("/")
                        ? shortened(intro.in(language(address)))
                        : TEXTS.get(language(address), key + ".description");
        return branded(TEXTS.get(language(address), key + ".title"), description, address);
    }

    /// A link to a page that is not about a wine shows the merchant's picture, or else the logo.
    private HtmlHead branded(String title, String description, PageAddress address) {
        var branding = branding();
        var picture =
                Optional.ofNullable(branding.picturePath())
                        .or(() -> Optional.ofNullable(branding.logoPath()))
                        .orElse(ANY_BOTTLE);
        return new HtmlHead(title, description, branding, address, address.resolve(picture), null);
    }

    private HtmlHead head(String key, PageAddress address, JsonNode wine, ObjectNode offer) {
        var name = WineTitles.withLocalSize(inLanguage(address, wine, "title"), language(address));
        var description = inLanguage(address, wine, "description");
        if (description.isBlank()) {
            description = TEXTS.get(language(address), key + ".description", name);
        }
        var picture = address.resolve(picture(wine));
        var product = JsonMapper.shared().createObjectNode();
        product.put("@context", SCHEMA).put("@type", "Product");
        product.put("name", name).put("description", description).put("image", picture);
        product.put("sku", textOr(wine, "sku", wine.path("id").asString()));
        // A case may have the barcode of its bottles, with whose price search engines would compare
        // its own.
        if (wine.path("packSize").asInt(1) <= 1) {
            Gtin.of(textOr(wine, "barcode", ""))
                    .filter(Gtin::isGloballyUnique)
                    .ifPresent(it -> product.put("gtin", it.digits()));
        }
        product.putObject("brand")
                .put("@type", "Brand")
                .put("name", inLanguage(address, wine, "producer"));
        product.set("offers", offer.put("url", address.url()));
        return new HtmlHead(
                TEXTS.get(language(address), key + ".title", name),
                shortened(description),
                branding(),
                address,
                picture,
                product);
    }

    /// Returns the path of the wine's photo, or else of a drawing of its type.
    static String picture(JsonNode wine) {
        var bottle = "/bottles/" + wine.path("type").asString().toLowerCase(Locale.ROOT) + ".png";
        return textOr(wine, "photo", bottle);
    }

    /// Messengers show only the first line of a description, and keep it for days. So it begins
    /// with the date and the price, and does not say whether the release is open.
    private String dateAndPrice(PageAddress address, JsonNode wine, JsonNode release) {
        var shop = settings.get();
        var format = TEXTS.datePattern(language(address), "release.date");
        return "%s · %s · "
                .formatted(
                        start(address, release),
                        shop.currency().format(price(wine, release), format.getLocale()));
    }

    private static long price(JsonNode wine, JsonNode release) {
        return (release.hasNonNull("price") ? release : wine).path("price").asLong();
    }

    /// A wine whose bottles are all in a release is not sold out.
    private Mono<ObjectNode> bestOffer(JsonNode wine) {
        return wine.path("available").asInt() > 0
                ? Mono.just(offer(wine))
                : catalogue
                        .releaseOf(wine.path("id").asString())
                        .map(release -> offer(wine, release))
                        .defaultIfEmpty(offer(wine));
    }

    private ObjectNode offer(JsonNode wine) {
        var availability = wine.path("available").asInt() > 0 ? "InStock" : "OutOfStock";
        return offer(wine.path("price").asLong(), isForSale(wine) ? availability : "Discontinued");
    }

    private ObjectNode offer(JsonNode wine, JsonNode release) {
        var availability =
                switch (release.path("status").asString()) {
                    case "OPEN" -> "LimitedAvailability";
                    case "SOLD_OUT" -> "SoldOut";
                    default -> "OutOfStock";
                };
        return offer(price(wine, release), availability)
                .put("availabilityStarts", release.path("startsAt").asString())
                .put("availabilityEnds", release.path("endsAt").asString());
    }

    private ObjectNode offer(long price, String availability) {
        var currency = settings.get().region().currency();
        return JsonMapper.shared()
                .createObjectNode()
                .put("@type", "Offer")
                .put(
                        "price",
                        BigDecimal.valueOf(price, currency.getDefaultFractionDigits())
                                .toPlainString())
                .put("priceCurrency", currency.getCurrencyCode())
                .put("availability", SCHEMA + "/" + availability);
    }

    static boolean isForSale(JsonNode wine) {
        return wine.path("forSale").asBoolean(true);
    }

    private String inLanguage(PageAddress address, JsonNode wine, String field) {
        return textOr(wine, language(address).field(field), textOr(wine, field, ""));
    }

    private static String textOr(JsonNode wine, String field, String otherwise) {
        return wine.hasNonNull(field) ? wine.path(field).asString() : otherwise;
    }

    private static String shortened(String description) {
        var line = description.replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= DESCRIPTION_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, DESCRIPTION_MAX - 1)) + "…";
    }
}

package com.winemall.gateway.pages;

import com.winemall.tokens.AdultsOnly;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Mono;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The [Head] of each page, in the language of the shop's country.
@Component
class Heads {

    static final String WINE = "/products/{id}";
    static final String RELEASE = "/events/{id}";

    private static final String SCHEMA = "https://schema.org";
    private static final int DESCRIPTION_MAX = 200;
    private static final int USUAL_ML = 750;

    private final Catalogue catalogue;
    private final boolean isOpenToAll;
    private final boolean isKorean;
    private final Currency currency;
    private final String seller;

    /// The titles and descriptions by path. In those for wines and releases, `%s` stands for the
    /// name of the wine.
    private final Map<String, Text> texts;

    Heads(Catalogue catalogue, ShopSettings settings, ShopView shop) throws IOException {
        this.catalogue = catalogue;
        this.isOpenToAll = settings.adultCheck() != AdultsOnly.ACCESS;
        this.isKorean = shop.country().equals("KR");
        this.currency = Currency.getInstance(shop.currency());
        this.seller = Objects.requireNonNullElse(shop.name(), "WineMall");
        var file = new ClassPathResource("heads/" + (isKorean ? "ko" : "en") + ".json");
        this.texts =
                JsonMapper.shared()
                        .readValue(
                                file.getContentAsByteArray(),
                                new TypeReference<Map<String, Text>>() {});
    }

    /// Returns false if only adults may see the wines.
    boolean isOpenToAll() {
        return isOpenToAll;
    }

    /// The paths of the pages that search engines may list.
    Set<String> listed() {
        return texts.keySet();
    }

    /// Returns the tags for the page's head, or empty if the page is about a wine or a release that
    /// does not exist.
    ///
    /// @param page a path of `paths.json`
    Mono<String> html(String page, ServerRequest request) {
        var text = texts.get(page);
        if (text == null || (page.contains("{") && !isOpenToAll)) {
            return Mono.just(Head.UNLISTED);
        }
        var url = absolute(request, request.path());
        Mono<Head> head =
                switch (page) {
                    case WINE ->
                            catalogue
                                    .wine(request.pathVariable("id"))
                                    .map(wine -> head(text, url, wine, offer(wine)));
                    case RELEASE ->
                            catalogue
                                    .release(request.pathVariable("id"))
                                    .flatMap(release ->
                                            catalogue
                                                    .wine(release.path("productId").asString())
                                                    .map(wine ->
                                                            head(
                                                                    text,
                                                                    url,
                                                                    wine,
                                                                    offer(wine, release))));
                    default ->
                            Mono.just(
                                    new Head(
                                            text.title(),
                                            text.description(),
                                            seller,
                                            url.toString(),
                                            url.resolve("/bottles/red.png").toString(),
                                            null));
                };
        // Catalogue has logged the cause of an error. The document is served anyway, and its script
        // then asks the service itself.
        return head.map(Head::html).onErrorReturn(Head.PLAIN);
    }

    static URI absolute(ServerRequest request, String path) {
        return UriComponentsBuilder.fromUri(request.uri())
                .replacePath(path)
                .replaceQuery(null)
                .build()
                .toUri();
    }

    private Head head(Text text, URI url, JsonNode wine, ObjectNode offer) {
        var name = name(wine);
        var description = inLanguage(wine, "description");
        if (description.isBlank()) {
            description = text.description().formatted(name);
        }
        var bottle = "/bottles/" + wine.path("type").asString().toLowerCase(Locale.ROOT) + ".png";
        var picture = url.resolve(textOr(wine, "photo", bottle)).toString();

        var product = JsonMapper.shared().createObjectNode();
        product.put("@context", SCHEMA).put("@type", "Product");
        product.put("name", name).put("description", description).put("image", picture);
        product.put("sku", wine.path("id").asString());
        product.putObject("brand").put("@type", "Brand").put("name", inLanguage(wine, "producer"));
        product.set("offers", offer.put("url", url.toString()));
        return new Head(
                text.title().formatted(name),
                shortened(description),
                seller,
                url.toString(),
                picture,
                product);
    }

    private ObjectNode offer(JsonNode wine) {
        var availability = wine.path("available").asInt() > 0 ? "InStock" : "OutOfStock";
        return offer(wine.path("price").asLong(), isForSale(wine) ? availability : "Discontinued");
    }

    private ObjectNode offer(JsonNode wine, JsonNode release) {
        var price = (release.hasNonNull("price") ? release : wine).path("price").asLong();
        var availability =
                switch (release.path("status").asString()) {
                    case "OPEN" -> "LimitedAvailability";
                    case "SOLD_OUT" -> "SoldOut";
                    default -> "OutOfStock";
                };
        return offer(price, availability)
                .put("availabilityStarts", release.path("startsAt").asString())
                .put("availabilityEnds", release.path("endsAt").asString());
    }

    private ObjectNode offer(long price, String availability) {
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

    /// Returns the wine's name with its vintage, and with its size unless it is a single standard
    /// bottle.
    private String name(JsonNode wine) {
        var name = (inLanguage(wine, "name") + " " + textOr(wine, "vintage", "")).strip();
        int bottleMl = wine.path("bottleMl").asInt(USUAL_ML);
        int packSize = wine.path("packSize").asInt(1);
        if (packSize > 1) {
            return "%s, %d × %d ml".formatted(name, packSize, bottleMl);
        }
        return bottleMl == USUAL_ML ? name : "%s, %d ml".formatted(name, bottleMl);
    }

    private String inLanguage(JsonNode wine, String field) {
        var text = textOr(wine, field, "");
        return isKorean ? textOr(wine, field + "Ko", text) : text;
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

    private record Text(String title, String description) {}
}

package com.winemall.product.wine;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A catalogue product. Fields without a value are `null` rather than absent.
///
/// @param id the product ID
/// @param titles the display title in each language
/// @param wine the public fields
/// @param translations the translated texts
/// @param priceBefore the lowest price in the weeks before a recent price cut, in minor units of
///   the shop's currency
/// @param available the number of units that can be ordered now
/// @param forSale whether the product is published and accepts catalogue orders
/// @param advertised whether the product is being advertised; false while advertising is suspended
/// @param waiting the number of backorders
/// @param photo the URL of the main photo
/// @param photos the URLs of all photos, starting with `photo`
/// @param localized the translated country, region, grapes, food pairings and critics
/// @param missingFoodInformation the food information that the law of the shop's country requires
///   and the product lacks
@JsonInclude(JsonInclude.Include.ALWAYS)
public record Product(
        ProductId id,
        @JsonIgnore LocalizedText titles,
        @JsonUnwrapped Wine wine,
        @JsonIgnore Translations translations,
        @Nullable Long priceBefore,
        int available,
        boolean forSale,
        boolean advertised,
        int waiting,
        @Nullable String photo,
        List<String> photos,
        Localized localized,
        List<FoodInformation> missingFoodInformation) {

    /// The display title: producer, name, vintage, and the size unless it is one 750 ml bottle.
    @JsonProperty(required = true)
    String title() {
        return titles.en();
    }

    @JsonAnyGetter
    @JsonInclude(content = JsonInclude.Include.ALWAYS)
    Map<String, @Nullable String> translatedFields() {
        var fields = translations.fields();
        Translations.LANGUAGES.forEach(it -> fields.put(it.field("title"), titles.in(it)));
        return fields;
    }
}

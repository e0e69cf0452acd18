package com.winemall.product.catalogue;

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

/// A product in the shop. Every product has the same fields; one without a value is `null`.
///
/// @param titles name the wine wherever it is shown: producer, name, vintage, and the size unless
///   it is one bottle of 750 ml
/// @param priceBefore if the price was cut recently, the lowest price in the weeks before the cut;
///   see [ProductQueries.PriceSettings]
/// @param available units that a new order can have now
/// @param forSale see [NewProduct#takesOrders]
/// @param advertised false while its advertisement is suspended
/// @param waiting backorders of the product
/// @param photo the address of the merchant's first photo
/// @param photos the addresses of all photos, beginning with `photo`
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
        Localized localized) {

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

package com.winemall.product.wine;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Feature;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.settings.wine.Gtin;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.math.BigDecimal;
import java.util.List;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/// A wine's public fields, as the merchant enters them. This is the only list of these fields:
/// requests, responses, their OpenAPI schemas, the columns of files and the SQL all follow from it.
/// Only Jackson and Hibernate call the constructor.
///
/// A field is required if it is `@NotNull` or `@NotBlank`, and a change can remove it if it is
/// `@Nullable`. The others have a default.
///
/// @param name the wine name
/// @param producer the producer name
/// @param type the wine type, or `GOODS` for a product that is not wine, such as a gift box. Goods
///   are taxed like wine, and have no grapes, vintage, alcohol or LWIN
/// @param country the country of origin
/// @param region the region, with its parts separated by commas; empty if unknown
/// @param grapes the grape varieties; empty if unknown. Requests may send a single name instead of
///   a list
/// @param vintage the vintage year
/// @param nonVintage whether the wine is a blend of several years
/// @param bottleMl the bottle size, in millilitres; 750 for a new product by default. It has no
///   meaning for goods
/// @param packSize the number of bottles sold as one unit; 1 for a new product by default. It is
///   always 0 for goods, and at least 1 for a wine
/// @param lwin the Liv-ex Wine Identification Number (LWIN), with 7, 11, 16 or 18 digits
/// @param sku the merchant's unique stock keeping unit (SKU)
/// @param barcode the barcode (GTIN) of the bottle or case; vintages may share one
/// @param abv the alcohol by volume, in percent
/// @param price the price of one bottle or pack, in minor units of the shop's currency
/// @param status the publication status; `PUBLISHED` for a new product by default
/// @param featured whether the product is listed first on the home page
/// @param description the product description
/// @param tastingNote the tasting note
/// @param pairings the food pairings
/// @param allergens the allergen statement from the label
/// @param ingredients the ingredient list
/// @param energyKj the energy per 100 ml, in kilojoules
/// @param energyKcal the energy per 100 ml, in kilocalories
/// @param carbohydrate the carbohydrate per 100 ml, in grams
/// @param sugars the sugars per 100 ml, in grams
/// @param scores the critic scores
/// @param barcodeOnCase true if `barcode` is printed on the case and not on its bottles, so that a
///   scan at the point of sale means a whole case; otherwise null
/// @param facts up to eight other facts, which the product page shows in this order
/// @param responsibleBusiness the name and address of the business that is responsible for the food
///   information, such as the bottler or importer on the label
@Embeddable
@JsonInclude(JsonInclude.Include.ALWAYS)
public record Wine(
        @Translated @NotBlank @Size(max = 200) String name,
        @Translated @NotBlank @Size(max = 200) String producer,
        @Enumerated(EnumType.STRING) @NotNull WineType type,
        @NotBlank @Size(max = 100) String country,
        @Size(max = 100) String region,
        @JsonFormat(with = Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY) @Size(max = 20)
                List<@NotBlank @Size(max = 60) String> grapes,
        @Nullable @Min(1800) @Max(2100) Integer vintage,
        Boolean nonVintage,
        @Min(Wine.BOTTLE_ML_MIN) @Max(Wine.BOTTLE_ML_MAX) Integer bottleMl,
        @Min(0) @Max(99) Integer packSize,
        @Nullable @Pattern(regexp = Bottling.LWIN, message = "must have 7, 11, 16 or 18 digits")
                String lwin,
        @Nullable @Pattern(regexp = Wine.NOT_BLANK) @Size(max = 60) String sku,
        @Nullable @Pattern(regexp = Gtin.PATTERN, message = Barcode.RULE) String barcode,
        @Nullable @DecimalMin("0") @DecimalMax("60") BigDecimal abv,
        @NotNull @Min(1) @Max(Wine.PRICE_MAX) Long price,
        @Enumerated(EnumType.STRING) WineStatus status,
        Boolean featured,
        @Translated @Nullable @Size(max = 4000) String description,
        @Translated @Nullable @Size(max = 4000) String tastingNote,
        @Size(max = 20) List<@NotBlank @Size(max = 60) String> pairings,
        @Translated @Nullable @Size(max = 200) String allergens,
        @Translated @Nullable @Size(max = 4000) String ingredients,
        @Nullable @Min(0) @Max(4000) Integer energyKj,
        @Nullable @Min(0) @Max(1000) Integer energyKcal,
        @Nullable @DecimalMin("0") @DecimalMax("100") BigDecimal carbohydrate,
        @Nullable @DecimalMin("0") @DecimalMax("100") BigDecimal sugars,
        @JdbcTypeCode(SqlTypes.JSON) @Size(max = 10) List<@NotNull @Valid Score> scores,
        @Nullable Boolean barcodeOnCase,
        @JdbcTypeCode(SqlTypes.JSON) @Size(max = Fact.PER_WINE_MAX)
                List<@NotNull @Valid Fact> facts,
        @Nullable @Size(max = 300) String responsibleBusiness) {

    public static final long PRICE_MAX = 1_000_000_000;
    public static final int BOTTLE_ML_MIN = 20;
    public static final int BOTTLE_ML_MAX = 30_000;

    public static final String NOT_BLANK = "[\\s\\S]*\\S[\\s\\S]*";

    public Wine {
        region = requireNonNullElse(region, "");
        grapes = requireNonNullElse(grapes, List.of());
        nonVintage = requireNonNullElse(nonVintage, false);
        bottleMl = requireNonNullElse(bottleMl, Bottling.BOTTLE_ML_DEFAULT);
        packSize = requireNonNullElse(packSize, 1);
        status = requireNonNullElse(status, WineStatus.PUBLISHED);
        featured = requireNonNullElse(featured, false);
        pairings = requireNonNullElse(pairings, List.of());
        scores = requireNonNullElse(scores, List.of());
        facts = requireNonNullElse(facts, List.of());
        // A default of false would add a cell to the fingerprint by which imports are undone.
        barcodeOnCase = Boolean.TRUE.equals(barcodeOnCase) ? true : null;
        if (type == WineType.GOODS) {
            grapes = List.of();
            vintage = null;
            nonVintage = false;
            bottleMl = Bottling.BOTTLE_ML_DEFAULT;
            packSize = 0;
            lwin = null;
            abv = null;
        }
    }

    public Bottling bottling() {
        return new Bottling(vintage, nonVintage, bottleMl, packSize, lwin);
    }

    /// Marks a text that the merchant can also enter in other languages; see [Translations].
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @interface Translated {}
}

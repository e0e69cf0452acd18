package com.winemall.product.catalogue;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Feature;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.settings.Gtin;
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

/// What the merchant enters about a wine, and customers see. This is the only list of these fields:
/// requests, answers, their OpenAPI schemas, the columns of files and the SQL all follow from it.
/// Only Jackson and Hibernate call the constructor.
///
/// A field is required if it is `@NotNull` or `@NotBlank`, and a change can remove it if it is
/// `@Nullable`. The others have a default.
///
/// @param region empty if it is not known
/// @param grapes a list of names, or one name; empty if they are not known
/// @param nonVintage true for a blend of several years; see [Bottling]
/// @param packSize bottles that are sold together
/// @param sku the merchant's own number; no two wines have the same
/// @param barcode the number under the bars on the bottle or the case; vintages may share it
/// @param abv alcohol by volume, in percent
/// @param price of what is sold: a bottle or a pack
/// @param status if absent, the wine is published
/// @param featured whether the first page shows the wine before the others
/// @param tastingNote how the wine looks, smells and tastes
/// @param pairings foods that go well with it
/// @param allergens as on the label, such as "Contains sulphites"
/// @param energyKj in 100 ml, like `energyKcal`
/// @param carbohydrate grams in 100 ml, like `sugars`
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
        @Min(1) @Max(99) Integer packSize,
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
        @JdbcTypeCode(SqlTypes.JSON) @Size(max = 10) List<@NotNull @Valid Score> scores) {

    public static final long PRICE_MAX = 1_000_000_000;
    public static final int BOTTLE_ML_MIN = 20;
    public static final int BOTTLE_ML_MAX = 30_000;

    static final String NOT_BLANK = "[\\s\\S]*\\S[\\s\\S]*";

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
    }

    public Bottling bottling() {
        return new Bottling(vintage, nonVintage, bottleMl, packSize, lwin);
    }

    /// Marks a text that the merchant can also enter in other languages; see [Translations].
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @interface Translated {}
}

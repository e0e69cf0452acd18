package com.winemall.product.catalogue;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Feature;
import com.winemall.starter.web.Patch;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Null;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Changed fields of a product; absent fields stay as they are. A new price applies to new
/// reservations only.
///
/// @param region null or empty to remove it
/// @param grapes an empty list removes them
/// @param vintage setting a year also sets `nonVintage` to false
/// @param nonVintage true also empties `vintage`
/// @param priceBefore only null, which ends the display of a price cut
/// @param forSale false to refuse new orders
/// @param pairings replace all earlier ones, and so do `scores`
@SuppressWarnings("NullableOptional") // Null if the field is absent; see Patch.
record ProductChange(
        @Nullable @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 200) String name,
        @Nullable @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 200) String producer,
        @Nullable WineType type,
        @Nullable @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 100) String country,
        @Nullable Optional<@Size(max = 100) String> region,
        @Nullable @Size(max = 20) @JsonFormat(with = Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                List<@NotNull @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 60) String>
                        grapes,
        @Nullable Optional<@Min(1800) @Max(2100) Integer> vintage,
        @Nullable Boolean nonVintage,
        @Nullable @Min(NewProduct.BOTTLE_ML_MIN) @Max(NewProduct.BOTTLE_ML_MAX) Integer bottleMl,
        @Nullable @Min(1) @Max(NewProduct.PACK_MAX) Integer packSize,
        @Nullable
                Optional<
                        @Pattern(
                                regexp = Bottling.LWIN,
                                message = "must have 7, 11, 16 or 18 digits")
                        String>
                lwin,
        @Nullable Optional<@DecimalMin("0") @DecimalMax("60") BigDecimal> abv,
        @Nullable @Min(1) @Max(NewProduct.PRICE_MAX) Long price,
        @Nullable Optional<@Null(message = "can only be emptied") Long> priceBefore,
        @Nullable Boolean forSale,
        @Nullable Optional<@Min(0) @Max(NewProduct.STOCK_MAX) Integer> reorderPoint,
        @Nullable Optional<@Min(1) @Max(NewProduct.STOCK_MAX) Integer> reorderQuantity,
        @Nullable Boolean advertised,
        @Nullable Optional<@Email(regexp = ProductChange.NOT_BLANK) @Size(max = 254) String>
                adManagerEmail,
        @Nullable Optional<@Email(regexp = ProductChange.NOT_BLANK) @Size(max = 254) String>
                stockManagerEmail,
        @Nullable Optional<@Size(max = 4000) String> description,
        @Nullable Optional<@Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 200) String>
                nameKo,
        @Nullable Optional<@Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 200) String>
                producerKo,
        @Nullable Optional<@Size(max = 4000) String> descriptionKo,
        @Nullable Optional<@Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 60) String> sku,
        @Nullable Optional<@Pattern(regexp = Barcode.PATTERN, message = Barcode.RULE) String>
                barcode,
        @Nullable Optional<@Size(max = 4000) String> tastingNote,
        @Nullable Optional<@Size(max = 4000) String> tastingNoteKo,
        @Nullable @Size(max = 20) List<@NotBlank @Size(max = 60) String> pairings,
        @Nullable @Size(max = 10) List<@NotNull @Valid Score> scores)
        implements Patch {

    static final String NOT_BLANK = "[\\s\\S]*\\S[\\s\\S]*";

    /// Returns the change that gives a product all of these values. Its stock is not affected.
    static ProductChange to(NewProduct product) {
        var bottling = product.bottling();
        return new ProductChange(
                product.name(),
                product.producer(),
                product.type(),
                product.country(),
                Optional.ofNullable(product.region()),
                requireNonNullElse(product.grapes(), List.of()),
                Optional.ofNullable(product.vintage()),
                bottling.nonVintage(),
                bottling.bottleMl(),
                bottling.packSize(),
                Optional.ofNullable(product.lwin()),
                Optional.ofNullable(product.abv()),
                product.price(),
                null,
                product.forSale(),
                Optional.ofNullable(product.reorderPoint()),
                Optional.ofNullable(product.reorderQuantity()),
                Boolean.TRUE.equals(product.advertised()),
                Optional.ofNullable(product.adManagerEmail()),
                Optional.ofNullable(product.stockManagerEmail()),
                Optional.ofNullable(product.description()),
                Optional.ofNullable(product.nameKo()),
                Optional.ofNullable(product.producerKo()),
                Optional.ofNullable(product.descriptionKo()),
                Optional.ofNullable(product.sku()),
                Optional.ofNullable(product.barcode()),
                Optional.ofNullable(product.tastingNote()),
                Optional.ofNullable(product.tastingNoteKo()),
                requireNonNullElse(product.pairings(), List.of()),
                requireNonNullElse(product.scores(), List.of()));
    }
}

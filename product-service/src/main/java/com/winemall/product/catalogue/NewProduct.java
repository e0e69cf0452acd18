package com.winemall.product.catalogue;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Feature;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// @param region absent or empty if it is not known
/// @param grapes a list of names, or one name; absent or empty if they are not known
/// @param abv alcohol by volume, in percent; absent if it is not known
/// @param nonVintage true for a blend of several years; see [Bottling]
/// @param bottleMl if absent, 750
/// @param packSize bottles that are sold together; if absent, 1
/// @param price of what is sold: a bottle or a pack
/// @param initialStock units on hand. Here and in the next two fields, a unit is what is sold: a
///   bottle or a pack
/// @param reorderPoint at this many available units, or fewer, more are ordered
/// @param reorderQuantity units ordered at a time; if absent, none are
/// @param nameKo the name as Korean customers read it
/// @param sku the merchant's own number; no two wines have the same
/// @param forSale false to take no orders yet, for example until a release is planned; if absent,
///   true
/// @param barcode the number under the bars on the bottle; vintages may share it
/// @param tastingNote how the wine looks, smells and tastes
/// @param pairings foods that go well with it
record NewProduct(
        @NotBlank @Size(max = 200) String name,
        @NotBlank @Size(max = 200) String producer,
        @NotNull WineType type,
        @NotBlank @Size(max = 100) String country,
        @Nullable @Size(max = 100) String region,
        @Nullable @Size(max = 20) @JsonFormat(with = Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                List<@NotBlank @Size(max = 60) String> grapes,
        @Nullable @Min(1800) @Max(2100) Integer vintage,
        @Nullable Boolean nonVintage,
        @Nullable @Min(NewProduct.BOTTLE_ML_MIN) @Max(NewProduct.BOTTLE_ML_MAX) Integer bottleMl,
        @Nullable @Min(1) @Max(NewProduct.PACK_MAX) Integer packSize,
        @Nullable @Pattern(regexp = Bottling.LWIN, message = "must have 7, 11, 16 or 18 digits")
                String lwin,
        @Nullable @DecimalMin("0") @DecimalMax("60") BigDecimal abv,
        @NotNull @Min(1) @Max(NewProduct.PRICE_MAX) Long price,
        @NotNull @Min(0) @Max(NewProduct.STOCK_MAX) Integer initialStock,
        @Nullable @Min(0) @Max(NewProduct.STOCK_MAX) Integer reorderPoint,
        @Nullable @Min(1) @Max(NewProduct.STOCK_MAX) Integer reorderQuantity,
        @Nullable Boolean advertised,
        @Nullable @Email(regexp = ProductChange.NOT_BLANK) @Size(max = 254) String adManagerEmail,
        @Nullable @Email(regexp = ProductChange.NOT_BLANK) @Size(max = 254)
                String stockManagerEmail,
        @Nullable @Size(max = 4000) String description,
        @Nullable @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 200) String nameKo,
        @Nullable @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 200) String producerKo,
        @Nullable @Size(max = 4000) String descriptionKo,
        @Nullable @Pattern(regexp = ProductChange.NOT_BLANK) @Size(max = 60) String sku,
        @Nullable Boolean forSale,
        @Nullable @Pattern(regexp = Barcode.PATTERN, message = Barcode.RULE) String barcode,
        @Nullable @Size(max = 4000) String tastingNote,
        @Nullable @Size(max = 4000) String tastingNoteKo,
        @Nullable @Size(max = 20) List<@NotBlank @Size(max = 60) String> pairings,
        @Nullable @Size(max = 10) List<@NotNull @Valid Score> scores) {

    static final long PRICE_MAX = 1_000_000_000;
    static final int STOCK_MAX = 1_000_000;
    static final int BOTTLE_ML_MIN = 20;
    static final int BOTTLE_ML_MAX = 30_000;
    static final int PACK_MAX = 99;

    boolean startsOnSale() {
        return !Boolean.FALSE.equals(forSale);
    }

    Bottling bottling() {
        return new Bottling(
                vintage,
                Boolean.TRUE.equals(nonVintage),
                bottleMl == null ? Bottling.BOTTLE_ML_DEFAULT : bottleMl,
                packSize == null ? 1 : packSize,
                lwin);
    }
}

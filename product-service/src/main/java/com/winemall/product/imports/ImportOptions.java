package com.winemall.product.imports;

import com.winemall.product.catalogue.NewProduct;
import com.winemall.product.catalogue.Wine;
import com.winemall.product.catalogue.WineType;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/// What the merchant sets for a whole list of wines. Except for the factor, each value applies to
/// the new wines whose row has none, and never changes a wine that the shop has.
///
/// @param price in minor units
/// @param priceFactor by which the list's prices are multiplied, such as an exchange rate or a
///   markup
@ParameterObject
record ImportOptions(
        @Nullable @Size(max = 200) String producer,
        @Nullable WineType type,
        @Nullable @Size(max = 100) String country,
        @Nullable @Min(Wine.BOTTLE_ML_MIN) @Max(Wine.BOTTLE_ML_MAX) Integer bottleMl,
        @Nullable @Min(1) @Max(Wine.PRICE_MAX) Long price,
        @Nullable @Min(0) @Max(NewProduct.STOCK_MAX) Integer initialStock,
        @Nullable Boolean forSale,
        @Nullable @DecimalMin("0.000001") @Digits(integer = 6, fraction = 6)
                BigDecimal priceFactor) {

    static final ImportOptions NONE =
            new ImportOptions(null, null, null, null, null, null, null, null);

    /// Returns the values for new wines as cells of the shop's own file.
    Map<String, String> cells() {
        Map<String, String> cells = new HashMap<>();
        cells.put("producer", Objects.toString(producer, "").strip());
        cells.put("type", Objects.toString(type, ""));
        cells.put("country", Objects.toString(country, "").strip());
        cells.put("bottleMl", Objects.toString(bottleMl, ""));
        cells.put("price", Objects.toString(price, ""));
        cells.put(ProductSheet.INITIAL_STOCK, Objects.toString(initialStock, ""));
        cells.put(ProductSheet.FOR_SALE, Objects.toString(forSale, ""));
        cells.values().removeIf(String::isEmpty);
        return cells;
    }
}

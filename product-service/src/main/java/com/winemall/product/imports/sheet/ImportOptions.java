package com.winemall.product.imports.sheet;

import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.Wine;
import com.winemall.product.wine.WineType;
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

/// The options of a product import. Defaults apply to new products whose row has no value, never to
/// existing products.
///
/// @param producer the default producer for new products
/// @param type the default wine type for new products
/// @param country the default country for new products
/// @param bottleMl the default bottle size for new products, in millilitres
/// @param price the default price for new products, in minor units of the shop's currency
/// @param initialStock the default stock for new products, in units
/// @param forSale whether new products accept orders by default
/// @param priceFactor the multiplier for the file's prices, such as an exchange rate or markup
@ParameterObject
public record ImportOptions(
        @Nullable @Size(max = 200) String producer,
        @Nullable WineType type,
        @Nullable @Size(max = 100) String country,
        @Nullable @Min(Wine.BOTTLE_ML_MIN) @Max(Wine.BOTTLE_ML_MAX) Integer bottleMl,
        @Nullable @Min(1) @Max(Wine.PRICE_MAX) Long price,
        @Nullable @Min(0) @Max(NewProduct.STOCK_MAX) Integer initialStock,
        @Nullable Boolean forSale,
        @Nullable @DecimalMin("0.000001") @Digits(integer = 6, fraction = 6)
                BigDecimal priceFactor) {

    public static final ImportOptions NONE =
            new ImportOptions(null, null, null, null, null, null, null, null);

    /// Returns the values for new wines as cells of the shop's own file.
    public Map<String, String> cells() {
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

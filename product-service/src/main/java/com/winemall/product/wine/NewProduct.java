package com.winemall.product.wine;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// All product fields that the merchant enters. Requests and files flatten them, and
/// [ProductFieldBinder] parses them.
///
/// @param wine the public fields
/// @param translations the translated texts
/// @param policy the replenishment policy
/// @param availability the initial stock and sale status
public record NewProduct(
        @JsonUnwrapped Wine wine,
        @JsonIgnore Translations translations,
        @JsonUnwrapped StockPolicy policy,
        @JsonUnwrapped Availability availability) {

    public static final int STOCK_MAX = 1_000_000;

    /// Whether the product can be ordered outside a sale. The stock knows only this result, so its
    /// rules treat a wine that is not published like one that is off sale.
    public boolean takesOrders() {
        return wine.status() == WineStatus.PUBLISHED && availability.forSale();
    }

    @JsonAnyGetter
    Map<String, @Nullable String> translatedFields() {
        return translations.fields();
    }

    /// @param initialStock the initial number of units on hand; has no effect once the product
    ///   exists
    /// @param forSale whether the product accepts orders while published; true for a new product by
    ///   default
    public record Availability(
            @NotNull @Min(0) @Max(STOCK_MAX) Integer initialStock, Boolean forSale) {

        public Availability {
            forSale = Objects.requireNonNullElse(forSale, true);
        }
    }
}

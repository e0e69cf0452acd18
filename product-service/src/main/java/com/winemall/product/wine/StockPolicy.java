package com.winemall.product.wine;

import com.winemall.starter.web.input.ValidEmailAddress;
import jakarta.persistence.Embeddable;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A product's replenishment policy. Its fields are declared like those of [Wine], but are omitted
/// from responses. A unit is a bottle or a pack.
///
/// @param reorderPoint the number of available units at or below which the product is reordered
/// @param reorderQuantity the number of units per supplier order; without it, the product is not
///   reordered
/// @param advertised whether the product is being advertised
/// @param adManagerEmail the email address notified when advertising should be suspended or resumed
/// @param stockManagerEmail the email address notified when replenishment fails
@Embeddable
public record StockPolicy(
        @Nullable @Min(0) @Max(NewProduct.STOCK_MAX) Integer reorderPoint,
        @Nullable @Min(1) @Max(NewProduct.STOCK_MAX) Integer reorderQuantity,
        Boolean advertised,
        @Nullable @ValidEmailAddress String adManagerEmail,
        @Nullable @ValidEmailAddress String stockManagerEmail) {

    public StockPolicy {
        advertised = Objects.requireNonNullElse(advertised, false);
    }
}

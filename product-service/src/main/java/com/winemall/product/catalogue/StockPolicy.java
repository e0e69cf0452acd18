package com.winemall.product.catalogue;

import jakarta.persistence.Embeddable;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the shop does when a wine runs out. Its fields are declared like those of [Wine], but
/// answers leave them out. A unit is what is sold: a bottle or a pack.
///
/// @param reorderPoint at this many available units, or fewer, more are ordered
/// @param reorderQuantity units ordered at a time; if absent, none are
@Embeddable
public record StockPolicy(
        @Nullable @Min(0) @Max(NewProduct.STOCK_MAX) Integer reorderPoint,
        @Nullable @Min(1) @Max(NewProduct.STOCK_MAX) Integer reorderQuantity,
        Boolean advertised,
        @Nullable @Email(regexp = Wine.NOT_BLANK) @Size(max = 254) String adManagerEmail,
        @Nullable @Email(regexp = Wine.NOT_BLANK) @Size(max = 254) String stockManagerEmail) {

    public StockPolicy {
        advertised = Objects.requireNonNullElse(advertised, false);
    }
}

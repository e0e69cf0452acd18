package com.winemall.order.sales.core;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.SaleId;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/// Where the units go that neither shares nor allocation requests have taken.
///
/// @param releaseId for [Destination#RELEASE] only: the release of the same product to which they
///   are transferred
/// @param itemId the item of that release which sells the product
public record Leftover(
        @NotNull Destination to, @Nullable SaleId releaseId, @JsonIgnore @Nullable SaleId itemId) {

    public static final Leftover FOR_SALE = new Leftover(Destination.SALE, null);

    /// Names the first item of the release.
    public Leftover(Destination to, @Nullable SaleId releaseId) {
        this(to, releaseId, releaseId);
    }

    public enum Destination {
        SALE,
        RELEASE,
        /// They stay set aside: staff give them by hand, or choose another destination.
        STAFF
    }
}

package com.winemall.order.sales.core;

import com.winemall.contracts.SaleId;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/// Where the units go that neither shares nor wishes have taken.
///
/// @param releaseId for [Destination#RELEASE] only: the release of the same product to which they
///   are transferred
public record Leftover(@NotNull Destination to, @Nullable SaleId releaseId) {

    public static final Leftover FOR_SALE = new Leftover(Destination.SALE, null);

    public enum Destination {
        SALE,
        RELEASE,
        /// They stay set aside: staff give them by hand, or choose another destination.
        STAFF
    }
}

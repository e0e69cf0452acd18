package com.winemall.order.sales.core.sale;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.SaleId;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/// The destination of an allocation's unclaimed units.
///
/// @param to the destination: `SALE` for general sale, `RELEASE` for a release, or `STAFF` to keep
///   the units reserved for staff to grant
/// @param targetReleaseId the ID of the target release, which must sell the same product; `RELEASE`
///   only
/// @param itemId the ID of the target release's item for the product
public record Leftover(
        @NotNull Destination to,
        @Nullable SaleId targetReleaseId,
        @JsonIgnore @Nullable SaleId itemId) {

    public static final Leftover FOR_SALE = new Leftover(Destination.SALE, null);

    /// Names the first item of the release.
    public Leftover(Destination to, @Nullable SaleId targetReleaseId) {
        this(to, targetReleaseId, targetReleaseId);
    }

    public enum Destination {
        SALE,
        RELEASE,
        /// They stay set aside: staff grant them manually, or choose another destination.
        STAFF
    }
}

package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Why the items that a customer keeps cost more after others were removed. The quote, the timeline
/// and the emails all report this one record. Amounts are in minor units.
///
/// @param savingLost the automatic discounts and mixed case prices that the items no longer earn
/// @param promoCodeLost the discount of a promo code whose minimum they no longer meet
/// @param deliveryAdded the delivery cost, because they no longer qualify for free delivery
/// @param savings the savings that `savingLost` comes from, each with the amount that the order
///   showed for it; absent if none is lost or their names are unknown
/// @param promoCodeDiscount the amount that the order showed for the promo code; absent if none of
///   it is lost or it is unknown
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Repricing(
        long savingLost,
        long promoCodeLost,
        long deliveryAdded,
        @Nullable List<NamedSaving> savings,
        @Nullable Long promoCodeDiscount) {

    public static final Repricing NONE = new Repricing(0, 0, 0);

    public Repricing {
        savings =
                savingLost == 0 || savings == null || savings.isEmpty()
                        ? null
                        : List.copyOf(savings);
        if (promoCodeLost == 0 || Objects.equals(promoCodeDiscount, 0L)) {
            promoCodeDiscount = null;
        }
    }

    /// Creates a repricing that names no discount.
    public Repricing(long savingLost, long promoCodeLost, long deliveryAdded) {
        this(savingLost, promoCodeLost, deliveryAdded, null, null);
    }

    public long discountLost() {
        return savingLost + promoCodeLost;
    }

    public long total() {
        return discountLost() + deliveryAdded;
    }

    /// Returns null if nothing costs more, because messages omit the record then.
    public @Nullable Repricing orNull() {
        return total() > 0 ? this : null;
    }

    /// Returns what remains after staff waive an amount, starting with the delivery cost.
    public Repricing less(long waived) {
        long rest = Math.max(0, total() - waived);
        long saving = Math.min(savingLost, rest);
        long promoCode = Math.min(promoCodeLost, rest - saving);
        return new Repricing(
                saving, promoCode, rest - saving - promoCode, savings, promoCodeDiscount);
    }
}

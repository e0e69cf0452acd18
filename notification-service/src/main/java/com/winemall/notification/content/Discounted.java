package com.winemall.notification.content;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.pricing.PromoCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A sum that has the rows of `discount-rows.html`.
public interface Discounted {

    /// Returns the whole discount, which includes the savings.
    Amount discount();

    @Nullable List<Saving> savings();

    @Nullable PromoCode promoCode();

    /// Returns the part of the discount that no saving explains, or null if there is none.
    default @Nullable Amount otherDiscount() {
        var savings = savings();
        long saved =
                savings == null ? 0 : savings.stream().mapToLong(it -> it.amount().units()).sum();
        long rest = discount().units() - saved;
        return rest > 0 ? new Amount(rest) : null;
    }

    /// What an automatic discount or a mixed case takes off the list prices.
    record Saving(LocalizedText name, Amount amount) {}
}

package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.pricing.PromoCode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A campaign with one code, such as `WELCOME10`, that any customer can enter (ADR 112).
///
/// @param code the normalised code
/// @param usesMax the total usage limit, or null if unlimited
/// @param usesPerCustomer the usage limit of each confirmed mailbox, or null if unlimited
/// @param revision the version of the dates and limits, incremented by each edit
public record DiscountCode(
        CampaignId id,
        String code,
        CouponTerms terms,
        EligibleLines eligibleLines,
        @Nullable Integer usesMax,
        @Nullable Integer usesPerCustomer,
        int revision) {

    static final String FORMAT = "[A-Za-z0-9_-]{4,32}";

    private static final Pattern PATTERN = Pattern.compile(FORMAT);

    /// Codes ignore case and surrounding whitespace.
    ///
    /// @return empty if the text cannot be a discount code
    public static Optional<String> normalise(PromoCode promoCode) {
        return Optional.of(promoCode.value().strip())
                .filter(PATTERN.asMatchPredicate())
                .map(code -> code.toUpperCase(Locale.ROOT));
    }
}

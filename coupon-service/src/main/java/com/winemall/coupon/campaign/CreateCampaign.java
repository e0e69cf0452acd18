package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import com.winemall.starter.web.InvalidField;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request to create a coupon campaign.
///
/// @param name the campaign name
/// @param discount the discount that a coupon gives
/// @param minimumSubtotal the minimum order subtotal, in minor units of the shop's currency
/// @param quantity the number of coupons to issue
/// @param validFrom the start of the validity period; absent if valid immediately
/// @param validUntil the end of the validity period
record CreateCampaign(
        @NotBlank
                @Size(max = 200)
                @Pattern(regexp = "\\P{Cc}*", message = "must have no control characters")
                String name,
        @NotNull @Valid Discount discount,
        @Min(0) @Nullable Long minimumSubtotal,
        @NotNull @Min(1) @Max(Campaign.QUANTITY_MAX) Integer quantity,
        @Nullable Instant validFrom,
        @NotNull Instant validUntil) {

    private static final Duration AHEAD_MAX = Duration.ofDays(36_600);

    /// Checks what involves several fields, or the time.
    List<InvalidField> problems(Instant now) {
        List<InvalidField> problems = new ArrayList<>();
        if (discount.type() == Discount.Kind.PERCENT && discount.value() > 100) {
            problems.add(new InvalidField("discount.value", "must be 1 to 100 percent"));
        }
        if (!validUntil.isAfter(now)) {
            problems.add(new InvalidField("validUntil", "must be in the future"));
        }
        if (validUntil.isAfter(now.plus(AHEAD_MAX))) {
            problems.add(
                    new InvalidField(
                            "validUntil", "must be within " + AHEAD_MAX.toDays() + " days"));
        }
        if (validFrom != null && !validFrom.isBefore(validUntil)) {
            problems.add(new InvalidField("validFrom", "must be before validUntil"));
        }
        if (validFrom != null && validFrom.isBefore(Instant.EPOCH)) {
            problems.add(new InvalidField("validFrom", "must not be before 1970"));
        }
        return problems;
    }

    /// Times are truncated to the precision of the database, so that later reads return the same
    /// values.
    Campaign campaign(CampaignId id, Instant now) {
        return new Campaign(
                id,
                name,
                discount.type() == Discount.Kind.AMOUNT
                        ? new Discount(Discount.Kind.AMOUNT, discount.value(), null)
                        : discount,
                Objects.requireNonNullElse(minimumSubtotal, 0L),
                quantity,
                quantity,
                0,
                validFrom == null ? null : validFrom.truncatedTo(ChronoUnit.MICROS),
                validUntil.truncatedTo(ChronoUnit.MICROS),
                now,
                /* closedAt= */ null,
                /* lotteryHash= */ null);
    }
}

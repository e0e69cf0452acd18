package com.winemall.coupon.campaign;

import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The terms of all coupons of a campaign.
///
/// @param minimumSubtotal the minimum order subtotal, in minor units
public record CouponTerms(Discount discount, long minimumSubtotal, Validity validity) {

    /// Maps a record that contains terms to the columns of `campaign` or `discount_code`.
    public static <R extends Record> RecordMapper<R> mapperOf(Class<R> type) {
        return RecordMapper.of(type)
                .flatten(CouponTerms.class, Discount.class, Validity.class)
                .rename("discount.type", "discount_type")
                .rename("discount.value", "discount_value")
                .rename("discount.max", "discount_max")
                .rename("validity.from", "valid_from")
                .rename("validity.until", "valid_until")
                .nullFor("validity.until", Instant.MAX);
    }

    /// The period in which a campaign's coupons can be claimed and used.
    ///
    /// @param from the start time, or null if unbounded
    /// @param until the end time, exclusive; [Instant#MAX] if unbounded
    public record Validity(@Nullable Instant from, Instant until) {

        public boolean hasStartedAt(Instant now) {
            return from == null || !now.isBefore(from);
        }

        public boolean isOverAt(Instant now) {
            return !now.isBefore(until);
        }
    }
}

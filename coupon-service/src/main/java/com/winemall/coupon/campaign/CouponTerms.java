package com.winemall.coupon.campaign;

import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The terms of all coupons of a campaign.
///
/// @param minimumSubtotal the minimum order subtotal, in minor units
public record CouponTerms(Discount discount, long minimumSubtotal, Validity validity) {

    /// Reads columns of the table `campaign` or `discount_code`.
    public static CouponTerms read(ResultSet row) throws SQLException {
        return new CouponTerms(
                new Discount(
                        Discount.Kind.valueOf(row.getString("discount_type")),
                        row.getLong("discount_value"),
                        row.getObject("discount_max", Long.class)),
                row.getLong("minimum_subtotal"),
                new Validity(
                        instantOrNull(row, "valid_from"),
                        Objects.requireNonNullElse(
                                instantOrNull(row, "valid_until"), Instant.MAX)));
    }

    /// When the coupons of a campaign can be claimed and used.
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

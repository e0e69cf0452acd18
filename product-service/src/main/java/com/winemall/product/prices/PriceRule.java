package com.winemall.product.prices;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.winemall.product.prices.PriceChangeLine.Outcome;
import com.winemall.product.wine.Wine;
import com.winemall.starter.web.InvalidField;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rule that calculates new prices from old ones.
///
/// @param percent the change in percent; negative to lower prices
/// @param amount the fixed change to use instead of `percent`, in minor units of the shop's
///   currency; negative to lower prices
/// @param perBottle whether `amount` applies to each bottle in a case; defaults to true
/// @param roundTo the rounding increment, in minor units of the shop's currency; defaults to 1
/// @param ending the price ending, in minor units: 90 with a `roundTo` of 100 gives prices such as
///   24.90; defaults to 0
record PriceRule(
        @Nullable @DecimalMin("-99.99") @DecimalMax("1000") @Digits(integer = 4, fraction = 2)
                BigDecimal percent,
        @Nullable @Min(-Wine.PRICE_MAX) @Max(Wine.PRICE_MAX) Long amount,
        @Nullable Boolean perBottle,
        @Nullable @Min(1) @Max(PriceRule.STEP_MAX) Long roundTo,
        @Nullable @Min(0) @Max(PriceRule.STEP_MAX) Long ending) {

    static final long STEP_MAX = 1_000_000;

    /// Returns the fields that contradict each other, by their names in a request.
    List<InvalidField> contradictions() {
        List<InvalidField> violations = new ArrayList<>();
        if ((percent == null) == (amount == null)) {
            violations.add(new InvalidField("rule", "must have either percent or amount"));
        } else if (direction() == 0) {
            violations.add(
                    new InvalidField(
                            percent != null ? "rule.percent" : "rule.amount", "must not be 0"));
        }
        if (offset() >= step()) {
            violations.add(new InvalidField("rule.ending", "must be less than roundTo"));
        }
        return violations;
    }

    /// Rounds to the nearest price that the rule allows, and upwards between two equally near ones.
    /// If that would lower a price that is to rise, or the reverse, the price stays.
    Result applyTo(long price, int packSize) {
        var exact = exact(price, packSize);
        long rounded =
                exact.subtract(BigDecimal.valueOf(offset()))
                                        .divide(BigDecimal.valueOf(step()), 0, RoundingMode.HALF_UP)
                                        .longValueExact()
                                * step()
                        + offset();
        if (exact.signum() <= 0 || rounded <= 0) {
            return new Result(direction() < 0 ? Outcome.TOO_LOW : Outcome.UNCHANGED, null);
        }
        if (Long.signum(rounded - price) != direction()) {
            return new Result(Outcome.UNCHANGED, null);
        }
        return rounded > Wine.PRICE_MAX
                ? new Result(Outcome.TOO_HIGH, null)
                : new Result(Outcome.PLANNED, rounded);
    }

    private BigDecimal exact(long price, int packSize) {
        var old = BigDecimal.valueOf(price);
        if (percent != null) {
            return old.add(old.multiply(percent).movePointLeft(2));
        }
        // Goods have no bottles, and change by the amount once.
        int times = requireNonNullElse(perBottle, true) ? Math.max(1, packSize) : 1;
        return old.add(BigDecimal.valueOf(Math.multiplyExact(requireNonNull(amount), times)));
    }

    private int direction() {
        return percent != null ? percent.signum() : Long.signum(requireNonNull(amount));
    }

    private long step() {
        return requireNonNullElse(roundTo, 1L);
    }

    private long offset() {
        return requireNonNullElse(ending, 0L);
    }

    /// @param newPrice the new price in minor units, present only if the outcome is `PLANNED`
    record Result(Outcome outcome, @Nullable Long newPrice) {}
}

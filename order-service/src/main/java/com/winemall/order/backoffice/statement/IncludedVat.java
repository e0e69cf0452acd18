package com.winemall.order.backoffice.statement;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// Computes the VAT that the lines of one order or one refund include. The running total is rounded
/// instead of each line, so the lines add up to the VAT that the customer sees for the total.
public final class IncludedVat {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private final BigDecimal percent;
    private long grossSoFar;
    private long vatSoFar;

    /// @param percent of the net price; null counts as 0
    public IncludedVat(@Nullable BigDecimal percent) {
        this.percent = percent == null ? BigDecimal.ZERO : percent;
    }

    /// Returns the VAT of the next line. Both amounts are in minor units.
    public long add(long gross) {
        long before = vatSoFar;
        grossSoFar += gross;
        vatSoFar =
                BigDecimal.valueOf(grossSoFar)
                        .multiply(percent)
                        .divide(HUNDRED.add(percent), 0, RoundingMode.HALF_UP)
                        .longValueExact();
        return vatSoFar - before;
    }
}

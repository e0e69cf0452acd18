package com.winemall.order.backoffice.statement;

import com.winemall.contracts.order.PurchaseVat;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Computes the VAT that the lines of one order include. The running total is rounded instead of
/// each line, so the lines add up to the VAT that the customer sees for the total.
public final class IncludedVat {

    private final @Nullable BigDecimal percent;
    private long cumulativeGross;
    private long cumulativeVat;

    /// @param percent the VAT rate as a percentage of the net price; null counts as 0
    public IncludedVat(@Nullable BigDecimal percent) {
        this.percent = percent;
    }

    /// Returns the VAT of the next line. Both amounts are in minor units.
    public long add(long gross) {
        long before = cumulativeVat;
        cumulativeGross += gross;
        cumulativeVat = PurchaseVat.includedIn(cumulativeGross, percent);
        return cumulativeVat - before;
    }
}

package com.winemall.simulation;

import java.util.Locale;

/// One of the [MerchantInvariantChecker] does not hold. The message says what was seen instead.
final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1;

    final String invariant;

    /// The message without its values. It identifies the kind of bug.
    final String pattern;

    @SuppressWarnings("AnnotateFormatMethod")
    InvariantViolation(String invariant, String pattern, Object... values) {
        super(String.format(Locale.ROOT, pattern, values), null, false, false);
        this.pattern = pattern;
        this.invariant = invariant;
    }
}

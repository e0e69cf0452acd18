package com.winemall.simulation;

import java.util.Locale;

/// One of the [MerchantLaws] does not hold. The message says what was seen instead.
final class BrokenLaw extends RuntimeException {

    private static final long serialVersionUID = 1;

    final String law;

    /// The message without its values. It identifies the kind of bug.
    final String pattern;

    @SuppressWarnings("AnnotateFormatMethod")
    BrokenLaw(String law, String pattern, Object... values) {
        super(String.format(Locale.ROOT, pattern, values), null, false, false);
        this.pattern = pattern;
        this.law = law;
    }
}

package com.winemall.order.orders;

import java.util.List;

/// Tells in which countries an address needs a post code.
public final class PostalCodes {

    /// The countries that have no post codes, according to Google's address metadata
    /// (libaddressinput).
    public static final List<String> NONE =
            List.of(
                    """
                    AE AG AO AQ AW BF BI BJ BO BQ BS BV BW BZ CD CF CG CI CK CM CW DJ DM ER FJ
                    GA GD GH GM GQ GY HK JM KI KM KN LC LY ML MO MR MS MW NR NU PA PS QA RW SB
                    SC SL SR SS ST SX SY TD TF TG TK TL TO TT TV UG VU WS YE ZW
                    """
                            .split("\\s"));

    private PostalCodes() {}

    /// @param country two letters (ISO 3166-1)
    public static boolean areNeededIn(String country) {
        return !NONE.contains(country);
    }
}

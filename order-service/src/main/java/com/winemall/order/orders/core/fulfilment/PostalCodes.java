package com.winemall.order.orders.core.fulfilment;

import java.util.List;

/// Defines where each country's address format puts the postcode.
public final class PostalCodes {

    /// The countries that write the code after the town. The frontend's `address.ts` has this list,
    /// too.
    private static final List<String> AFTER_TOWN =
            List.of(
                    """
                    AS AU BD BH BM BN BR CA CC CN CX EG FK FM GB GG GS GU HM HN HU ID IE IL IM
                    IN IO IQ IR JE JO JP KE KH KR LB LK LS LV MH MM MN MP MT MV NF NG NP NZ PG
                    PK PN PR PW SA SG SH SO SZ TC TH TW UM US VE VI VN ZA
                    """
                            .split("\\s"));

    private PostalCodes() {}

    public static boolean followTheTownIn(String country) {
        return AFTER_TOWN.contains(country);
    }
}

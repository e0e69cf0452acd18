package com.winemall.settings.http;

import java.util.List;

/// The API paths that show wines, prices, cases, sales and coupon campaigns. They are closed to
/// customers until the `Opening`, and to minors while the age check is `AdultsOnly.ACCESS`.
public final class CataloguePaths {

    public static final List<String> PATTERNS =
            List.of(
                    "/api/products/**",
                    "/api/mixed-cases/**",
                    "/api/price-quotes",
                    "/api/orders/limit-checks",
                    "/api/sales/**",
                    "/api/allocations/**",
                    "/api/coupon-campaigns/**");

    private CataloguePaths() {}
}

package com.winemall.local.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/orders` for one wine.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderRequest(List<Line> lines, @Nullable String promoCode) {

    public static OrderRequest of(String wine, int quantity) {
        return new OrderRequest(List.of(new Line(wine, quantity)), null);
    }

    /// coupon-service rejects this order after its stock is reserved, so the saga compensates.
    public OrderRequest withUnknownCoupon() {
        return new OrderRequest(lines, "NO-SUCH-COUPON");
    }

    public record Line(String productId, int quantity) {}
}

package com.winemall.local.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.local.country.Country;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/orders` for one wine.
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record OrderRequest(
        List<Line> lines, @Nullable String promoCode, @Nullable Map<String, ?> fulfilment)
        implements OrderRequestBuilder.With {

    private static final List<String> RECIPIENTS =
            List.of("Jane Roe", "Kim Minjun", "Lee Seoyeon", "Park Jiho", "Choi Yuna");

    public static OrderRequest of(String wine, int quantity) {
        return new OrderRequest(List.of(new Line(wine, quantity)), null, null);
    }

    /// coupon-service rejects this order after its stock is reserved, so the saga compensates.
    public OrderRequest withUnknownCoupon() {
        return withPromoCode("NO-SUCH-COUPON");
    }

    /// Has the order delivered to an invented address in Seoul.
    public OrderRequest toSampleAddress(int number) {
        return toSampleAddress(Country.KOREA, number);
    }

    /// Has the order delivered to an invented address.
    ///
    /// @param number which of five recipients, starting at 0
    public OrderRequest toSampleAddress(Country country, int number) {
        var address = country.address(RECIPIENTS.get(number), number);
        return withFulfilment(Map.of("type", "DELIVERY", "address", address));
    }

    public record Line(String productId, int quantity) {}
}

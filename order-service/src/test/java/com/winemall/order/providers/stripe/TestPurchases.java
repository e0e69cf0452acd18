package com.winemall.order.providers.stripe;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.fulfilment.Fulfilment.Address;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.List;
import java.util.UUID;

final class TestPurchases {

    /// 5,000 in all: three bottles with a discount, one without, a cancelled line, and delivery.
    static final Purchase DELIVERY =
            new Purchase(
                    Bill.of(
                            List.of(
                                    line("Riesling", 3, 1_000).plusSaving(300).plusCouponShare(200),
                                    line("Barolo", 0, 9_000),
                                    line("Rioja", 1, 1_900)),
                            600),
                    new Address("Jenny Rosen", "", "10115", "Weinweg 1", null, "Berlin", "DE"),
                    null);

    private TestPurchases() {}

    private static LineItem line(String title, int quantity, long price) {
        return LineItem.agreed(new ProductId(UUID.randomUUID()), quantity, price)
                .withTitle(LocalizedText.of(title));
    }
}

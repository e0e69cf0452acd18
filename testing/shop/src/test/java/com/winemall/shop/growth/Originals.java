package com.winemall.shop.growth;

import com.winemall.shop.Merchant;
import com.winemall.shop.Order;
import com.winemall.shop.Sale;
import com.winemall.shop.Shop;
import com.winemall.shop.Wine;
import java.util.List;
import java.util.Map;

/// What one customer has done through the API. [OrderHistory] copies it, and [Lookups] requests it.
///
/// @param order a delivered order with a coupon, an invoice and a partial refund
/// @param saleOrder a paid order of the release
record Originals(Wine wine, Order order, String campaign, Sale release, Order saleOrder) {

    static final String TRACKING_NUMBER = "680012345678";
    static final String PHONE = "010-9999-9999";

    static Originals create(Shop shop) {
        var merchant = shop.merchant();
        merchant.issueInvoices();
        merchant.addDiscountCode(1_000, Map.of());
        var wine = merchant.addWine(100);
        var customer = shop.newShopper("Jane Roe", "en");
        var campaign = merchant.startCampaign(5, 5_000, Map.of());
        var coupon = customer.claim(campaign).expect(201).body().get("couponCode");
        var address =
                Map.of(
                        "recipient",
                        "Jane Roe",
                        "phone",
                        PHONE,
                        "postalCode",
                        "04524",
                        "line1",
                        "110 Sejong-daero");
        var delivery = Map.of("type", "DELIVERY", "address", address);
        var order =
                customer.order(wine, 3, Map.of("promoCode", coupon, "fulfilment", delivery)).pay();
        var release = merchant.openSale(wine, 5, Map.of());
        var saleOrder = customer.orderOf(customer.enter(release)).pay();
        deliverAndRefund(merchant, order, wine);
        merchant.post(release.path() + "/close", Map.of());
        merchant.post("/api/coupon-campaigns/" + campaign + "/close", Map.of("reason", "Over"));
        merchant.awaitStatus(release, "CLOSED");
        shop.assertAuditHolds();
        return new Originals(wine, order, campaign, release, saleOrder);
    }

    private static void deliverAndRefund(Merchant merchant, Order order, Wine wine) {
        order.awaitInvoices(1);
        merchant.post(
                order.path() + "/shipment",
                Map.of("carrier", "CJ", "trackingNumber", TRACKING_NUMBER));
        order.customer().awaitEmails("ORDER_PAID", "ORDER_SHIPPED");
        merchant.post(order.path() + "/delivery", Map.of());
        merchant.post(
                order.path() + "/refunds",
                Map.of("lines", List.of(wine.line(1)), "reason", "Broken", "restock", false));
        order.awaitInvoices(2);
    }
}

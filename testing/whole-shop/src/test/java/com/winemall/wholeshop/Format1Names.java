package com.winemall.wholeshop;

import com.winemall.wholeshop.RenamingProxy.Renaming;
import java.util.List;
import java.util.stream.Stream;

/// The names in the API of version 1.2.0, as far as [StoredFormatsIT] meets them.
final class Format1Names {

    private static final List<Renaming> RENAMINGS =
            List.of(
                    new Renaming("/api/events", "/api/sales"),
                    new Renaming("/ways-to-pay", "/payment-methods"),
                    new Renaming("/way-to-pay", "/payment-method"),
                    new Renaming("/second-factor", "/two-factor"),
                    new Renaming("](/events)", "](/sales)"),
                    // The body of a payment has a "method" in both versions.
                    new Renaming("\"way\":\"PROVIDER\"", "\"method\":\"PROVIDER\""),
                    new Renaming("\"way\":\"TRANSFER\"", "\"method\":\"TRANSFER\""),
                    word("advertising", "marketing"),
                    word("advertisingConsentAt", "marketingConsentAt"),
                    word("COUPON_REJECTED", "PROMO_CODE_REJECTED"),
                    word("directPayment", "offlinePayment"),
                    word("eventId", "saleId"),
                    word("look", "branding"),
                    word("reservationWindow", "unattendedPaymentWindow"),
                    word("RESERVE", "BACKORDER"),
                    word("RESERVED", "BACKORDERED"),
                    word("reservedUnitsMax", "backorderUnitsMax"),
                    word("shownPrice", "expectedPrice"),
                    word("waitingLine", "hasWaitlist"),
                    word("waysToPay", "paymentMethods"));

    /// A claim's response has a "couponCode" in both versions.
    private static final List<Renaming> OF_ORDERS = List.of(word("couponCode", "promoCode"));

    private Format1Names() {}

    static List<Renaming> at(String path) {
        return path.startsWith("/api/orders")
                ? Stream.concat(RENAMINGS.stream(), OF_ORDERS.stream()).toList()
                : RENAMINGS;
    }

    /// A whole key or value in JSON.
    private static Renaming word(String then, String now) {
        return new Renaming('"' + then + '"', '"' + now + '"');
    }
}

package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.shop.Merchant;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// A journey follows customers and staff through the real gateway and all services. After each of
/// them, the audit of the whole shop has to hold.
@ShopTest
abstract class Journey {

    Shop shop;
    Merchant merchant;
    private LedgerClient.Totals before;

    @BeforeEach
    void enter_the_shop(Shop shop) {
        this.shop = shop;
        this.merchant = shop.merchant();
        this.before = shop.ledger();
    }

    @AfterEach
    void the_audit_holds() {
        shop.assertAuditHolds();
    }

    /// The money that the payment provider has taken from cards during this journey, in won.
    long charged() {
        return shop.ledger().captured() - before.captured();
    }

    /// Waits until the payment provider has refunded this much during this journey, in won.
    void awaitRefund(long amount) {
        eventually().untilAsserted(() -> assertThat(refunded()).isEqualTo(amount));
    }

    /// The money that the payment provider has refunded during this journey, in won.
    long refunded() {
        return shop.ledger().refunded() - before.refunded();
    }

    /// Returns the outcome of an entry or a claim, or the code of any rejection.
    static String outcomeOf(MallResponse response) {
        return response.body().path(response.status() < 400 ? "outcome" : "code").asString("");
    }
}

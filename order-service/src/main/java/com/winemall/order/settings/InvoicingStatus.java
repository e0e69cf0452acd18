package com.winemall.order.settings;

import com.winemall.settings.ShopSettings;
import com.winemall.settings.Siren;
import com.winemall.settings.law.CountryRules;

/// The checklist's step for invoices. The console requires it before the first opening. The API
/// does not, so it is not an [OpeningGap].
enum InvoicingStatus {
    /// Invoices are usual in the shop's country, and the merchant has not decided on them. Orders
    /// that are paid meanwhile never get one.
    UNDECIDED,
    OFF,
    /// Invoices are on, but France's e-invoicing rules reject them.
    SIREN_MISSING,
    ON;

    /// @param isDecided whether the merchant has saved the invoicing settings
    static InvoicingStatus of(ShopSettings shop, boolean isDecided) {
        if (shop.invoices().enabled()) {
            return Siren.isMissingIn(shop) ? SIREN_MISSING : ON;
        }
        boolean isUsual =
                CountryRules.of(shop.region().country()).filter(CountryRules::invoices).isPresent();
        return isUsual && !isDecided ? UNDECIDED : OFF;
    }
}

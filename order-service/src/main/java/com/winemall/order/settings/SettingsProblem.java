package com.winemall.order.settings;

import com.winemall.starter.web.Problem;

/// The problems that reject a settings change, besides invalid fields.
interface SettingsProblem {

    Problem SETTINGS_CHANGED =
            new Problem("SETTINGS_CHANGED", 409, "These settings were changed in the meantime");
    Problem REGION_FIXED =
            new Problem(
                    "REGION_FIXED",
                    409,
                    "The currency and the time zone cannot be changed any more");
    Problem AMOUNTS_NOT_CONFIRMED =
            new Problem(
                    "AMOUNTS_NOT_CONFIRMED", 409, "The stored amounts would change their currency");
    Problem NO_PAYMENT_METHOD =
            new Problem("NO_PAYMENT_METHOD", 409, "Some customers could no longer pay");
    Problem STORE_IN_USE =
            new Problem("STORE_IN_USE", 409, "Orders are still to be collected in this store");
    Problem CHECKLIST_INCOMPLETE =
            new Problem("CHECKLIST_INCOMPLETE", 409, "The setup checklist is incomplete");
    Problem SELLER_INCOMPLETE =
            new Problem("SELLER_INCOMPLETE", 409, "The business details are incomplete");
}

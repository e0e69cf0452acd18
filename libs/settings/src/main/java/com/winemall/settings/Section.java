package com.winemall.settings;

/// A part of the [ShopSettings] that is saved as a whole.
public sealed interface Section
        permits Opening,
                Look,
                Merchant,
                ShopRegion,
                LegalTexts,
                DeliveryOffer,
                PickupOffer,
                Vat,
                TimesToPay,
                PaymentMethods,
                CustomerLimits,
                AgeRule,
                ShopLanguages {}

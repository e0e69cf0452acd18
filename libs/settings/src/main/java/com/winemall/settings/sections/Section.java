package com.winemall.settings.sections;

/// A part of the `ShopSettings` that is saved as a whole. Each implementation is a record, which
/// declares its single values with [Setting].
public sealed interface Section
        permits Opening,
                Branding,
                Merchant,
                ShopRegion,
                LegalTexts,
                LegalNotices,
                ContentPages,
                DeliveryOffer,
                PickupOffer,
                Vat,
                Invoicing,
                TimesToPay,
                PaymentMethods,
                CustomerLimits,
                AgeRule,
                ShopLanguages {}

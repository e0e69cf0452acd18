package com.winemall.order.settings;

import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.settings.pictures.PictureField;
import com.winemall.order.settings.pictures.ShopPictureRepository;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.Siren;
import com.winemall.settings.VatNumber;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.ZoneVat;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.PickupOffer;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// The rules of a change that need more than the fields of its form: other sections, the orders, or
/// the payment provider.
@Component
class SettingsRules {

    private final OrderRepository orders;
    private final OpeningChecklist checklist;
    private final ShopPictureRepository pictures;
    private final PaymentProvider provider;
    private final PaymentSettings payments;

    SettingsRules(
            OrderRepository orders,
            OpeningChecklist checklist,
            ShopPictureRepository pictures,
            PaymentProvider provider,
            PaymentSettings payments) {
        this.orders = orders;
        this.checklist = checklist;
        this.pictures = pictures;
        this.provider = provider;
        this.payments = payments;
    }

    /// Amounts and days of existing orders would change their meaning with another currency or
    /// zone.
    boolean isRegionFixed() {
        return orders.anyExists();
    }

    /// @throws ProblemException if the change is rejected
    void check(SectionName changed, ShopSettings before, ShopSettings after) {
        switch (changed) {
            case OPENING -> checkOpening(before, after);
            case BRANDING -> checkBranding(after.branding());
            case NOTICES -> checkNotices(after.notices());
            case MERCHANT -> checkMerchant(after);
            case REGION -> checkRegion(before.region(), after);
            case DELIVERY -> checkDelivery(after);
            case INVOICES -> checkInvoices(after);
            case PICKUP -> checkPickup(before.pickup(), after);
            case TERMS,
                    PRIVACY,
                    CONTENT,
                    VAT,
                    TIMES_TO_PAY,
                    LIMITS,
                    AGE,
                    LANGUAGES,
                    PAYMENT_METHODS -> {}
        }
        if (checklist.canAllPay(before) && !checklist.canAllPay(after)) {
            throw new ProblemException(
                    SettingsProblem.NO_PAYMENT_METHOD,
                    "Keep one payment method for all customers. PROVIDER needs a payment provider, and AT_PICKUP needs pick-up");
        }
    }

    private void checkOpening(ShopSettings before, ShopSettings after) {
        if (!after.opening().open()) {
            return;
        }
        requireSeller(after, "each page and each email");
        checklist.requireComplete(before);
    }

    private static void requireSeller(ShopSettings after, String where) {
        var missing = after.merchant().missing(after.law());
        if (!missing.isEmpty()) {
            throw new ProblemException(
                    SettingsProblem.SELLER_INCOMPLETE,
                    "By law, %s names the seller. Save the business details first".formatted(where),
                    Map.of("missing", missing));
        }
    }

    private static void checkInvoices(ShopSettings after) {
        var invoices = after.invoices();
        // The numbers name files, and those that begin with TEST belong to test payments.
        if (invoices.prefix() != null && !invoices.prefix().matches("(?!TEST)[A-Z0-9][A-Z0-9-]*")) {
            throw ProblemException.invalid(
                    "value.prefix",
                    "must have only capital letters, digits and hyphens, and not begin with TEST or a hyphen");
        }
        // The footer shows the number even while invoices are off.
        var vatNumber = invoices.vatNumber();
        if (vatNumber != null && !VatNumber.isWellFormed(vatNumber, after.region().country())) {
            throw ProblemException.invalid("value.vatNumber", VatNumber.FORMAT);
        }
        if (invoices.enabled()) {
            requireSeller(after, "each invoice");
        }
        requireTaxNumber("value.vatNumber", after);
    }

    private static void requireTaxNumber(String field, ShopSettings after) {
        if (after.invoices().enabled()
                && after.invoices().vatNumber() == null
                && after.merchant().businessNumber() == null) {
            throw ProblemException.invalid(
                    field,
                    "is required, because an invoice names a VAT number or a business number");
        }
        if (Siren.isMissingIn(after)) {
            throw ProblemException.invalid(
                    field,
                    "must contain the SIREN, which a French invoice takes from the business number or the VAT number");
        }
    }

    private void checkBranding(Branding branding) {
        new PictureField("value.logo", branding.logo()).requireUploaded(pictures);
        new PictureField("value.picture", branding.picture()).requireUploaded(pictures);
    }

    private void checkNotices(LegalNotices notices) {
        for (int i = 0; i < notices.supplied().size(); i++) {
            var notice = notices.supplied().get(i);
            if (notice.kind().display() != PrescribedNotice.Display.TEXT) {
                for (var name : notice.content().byLanguage().values()) {
                    new PictureField("value.supplied[" + i + "].content", name)
                            .requireUploaded(pictures);
                }
            }
        }
    }

    private static void checkMerchant(ShopSettings after) {
        var missing = after.merchant().missing(after.law());
        if (!missing.isEmpty()) {
            throw ProblemException.invalid(
                    missing.stream()
                            .map(name -> new InvalidField("value." + name, "is required by law"))
                            .toList());
        }
        requireTaxNumber("value.businessNumber", after);
    }

    private void checkRegion(ShopRegion before, ShopSettings after) {
        var region = after.region();
        int daysMin = after.law().withdrawalDaysMin();
        // Elsewhere, too few days are a gap of the checklist.
        if (after.law().isKorean() && region.withdrawalDays() < daysMin) {
            throw ProblemException.invalid(
                    "value.withdrawalDays", "must be at least " + daysMin + " in Korea");
        }
        if (!provider.canCharge(region.currency().getCurrencyCode())) {
            throw ProblemException.invalid(
                    "value.currency", "cannot be charged by the payment provider");
        }
        if (domesticExportZone(after).isPresent()) {
            throw ProblemException.invalid(
                    "value.country", "must not be in a delivery zone that is an export");
        }
        boolean isSame =
                region.currency().equals(before.currency()) && region.zone().equals(before.zone());
        if (!isSame && isRegionFixed()) {
            throw new ProblemException(
                    SettingsProblem.REGION_FIXED,
                    "The shop has orders. Keep %s and %s"
                            .formatted(before.currency(), before.zone()));
        }
    }

    private void checkDelivery(ShopSettings after) {
        requireAFulfilmentMethod(after);
        requireChargeable("value.cost", after.delivery().cost());
        var zones = after.delivery().zones();
        for (int i = 0; i < zones.size(); i++) {
            for (var price : zones.get(i).prices()) {
                requireChargeable("value.zones[" + i + "].prices", price.cost());
            }
        }
        var export = domesticExportZone(after).orElse(null);
        if (export != null) {
            throw ProblemException.invalid(
                    "value.zones[" + zones.indexOf(export) + "].vat",
                    "must not be an export, because the zone has the shop's own country");
        }
    }

    /// Single postal codes of the shop's country can be an export, as the Canary Islands are.
    private static Optional<DeliveryZone> domesticExportZone(ShopSettings shop) {
        return shop.delivery()
                .tariff()
                .zoneAt(shop.region().country(), "")
                .filter(it -> it.vat() != null && it.vat().kind() == ZoneVat.Kind.EXPORT);
    }

    /// The delivery cost is all that is left to pay if a coupon covers the wines.
    private void requireChargeable(String field, long cost) {
        if (!payments.canCharge(cost)) {
            throw ProblemException.invalid(
                    field,
                    "must be 0 or at least "
                            + payments.chargeMin()
                            + ", the least that can be charged");
        }
    }

    private void checkPickup(PickupOffer before, ShopSettings after) {
        requireAFulfilmentMethod(after);
        var pickup = after.pickup();
        if (pickup.offered() && pickup.stores().stream().allMatch(PickupStore::closed)) {
            throw ProblemException.invalid("value.stores", "must have a store that is not closed");
        }
        if (idsOf(pickup).size() < pickup.stores().size()) {
            throw ProblemException.invalid("value.stores", "must have different ids");
        }
        var removed = new HashSet<>(idsOf(before));
        removed.removeAll(idsOf(pickup));
        if (!orders.awaitingPickupIn(removed).isEmpty()) {
            throw new ProblemException(
                    SettingsProblem.STORE_IN_USE,
                    "Mark the store as closed, and remove it when its orders have been collected");
        }
    }

    private static Set<StoreId> idsOf(PickupOffer pickup) {
        return pickup.stores().stream()
                .map(store -> new StoreId(store.id()))
                .collect(Collectors.toSet());
    }

    private static void requireAFulfilmentMethod(ShopSettings after) {
        if (!after.delivery().offered() && !after.pickup().offered()) {
            throw ProblemException.invalid(
                    "value.offered",
                    "must be true, because the shop has to offer delivery or pick-up");
        }
    }
}

package com.winemall.settings;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.Language;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.sections.AgeRule;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.ContentPages;
import com.winemall.settings.sections.CustomerLimits;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.settings.sections.Invoicing;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.LegalTexts;
import com.winemall.settings.sections.Merchant;
import com.winemall.settings.sections.Opening;
import com.winemall.settings.sections.PaymentMethods;
import com.winemall.settings.sections.PickupOffer;
import com.winemall.settings.sections.Section;
import com.winemall.settings.sections.ShopLanguages;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A versioned snapshot of all shop settings.
///
/// @param version the version, which increases with each saved change; 0 for the initial settings
/// @param opening the launch status
/// @param branding the name, logo and colour
/// @param merchant the business details
/// @param region the regional settings
/// @param texts the legal texts
/// @param notices the prescribed notices
/// @param content the content pages
/// @param delivery the delivery settings
/// @param pickup the pick-up settings
/// @param vat the VAT settings
/// @param invoices the invoice settings
/// @param timesToPay the payment windows
/// @param limits the per-customer limits
/// @param age the age verification settings
/// @param languages the language settings
/// @param paymentMethods the payment method settings
public record ShopSettings(
        long version,
        Opening opening,
        Branding branding,
        Merchant merchant,
        ShopRegion region,
        LegalTexts texts,
        LegalNotices notices,
        ContentPages content,
        DeliveryOffer delivery,
        PickupOffer pickup,
        Vat vat,
        Invoicing invoices,
        TimesToPay timesToPay,
        CustomerLimits limits,
        AgeRule age,
        ShopLanguages languages,
        PaymentMethods paymentMethods) {

    public ConsumerLaw law() {
        return new ConsumerLaw(region.country(), region.zone(), region.withdrawalDays());
    }

    public ShopCurrency currency() {
        return new ShopCurrency(region.currency());
    }

    public ZoneId zone() {
        return region.zone();
    }

    /// Returns the languages of pages and emails, the main one first. Until the merchant has
    /// chosen, they are the defaults for the shop's country.
    public List<Language> offeredLanguages() {
        // A saved language may have been removed from the build since.
        var chosen = languages.offered().stream().filter(Languages.all()::contains).toList();
        return chosen.isEmpty() ? Languages.offeredByDefault(region.country()) : chosen;
    }

    /// Returns the main language, for texts whose reader is unknown.
    public Language language() {
        return offeredLanguages().getFirst();
    }

    /// Returns the reader's language if the shop offers it, and otherwise the main language.
    public Language languageFor(Language preferred) {
        return offeredLanguages().contains(preferred) ? preferred : language();
    }

    /// Returns the payment methods that a member of these groups can use. A sale narrows the shop's
    /// methods. If it would leave none, the shop's methods apply, so that a later change of the
    /// settings cannot keep its winners from paying.
    ///
    /// @param ofSale the sale's payment methods; empty if the order has no sale, or its sale has
    ///   the shop's methods
    /// @param hasProvider whether a payment provider is set up
    public Set<PaymentMethod> paymentMethodsFor(
            Set<CustomerGroupId> groups, List<OfferedMethod> ofSale, boolean hasProvider) {
        var ofShop = admitting(groups, paymentMethods.offered());
        if (!hasProvider) {
            ofShop.remove(PaymentMethod.PROVIDER);
        }
        if (!pickup.offered()) {
            ofShop.remove(PaymentMethod.AT_PICKUP);
        }
        if (paymentMethods.hasSuspendedAccount()) {
            ofShop.remove(PaymentMethod.TRANSFER);
        }
        var narrowed = admitting(groups, ofSale);
        narrowed.retainAll(ofShop);
        return narrowed.isEmpty() ? ofShop : narrowed;
    }

    private static Set<PaymentMethod> admitting(
            Set<CustomerGroupId> groups, List<OfferedMethod> offered) {
        var methods = EnumSet.noneOf(PaymentMethod.class);
        offered.stream().filter(it -> it.admits(groups)).forEach(it -> methods.add(it.method()));
        return methods;
    }

    /// Returns these settings with one section replaced. The version stays.
    public ShopSettings with(Section section) {
        return new ShopSettings(
                version,
                section instanceof Opening it ? it : opening,
                section instanceof Branding it ? it : branding,
                section instanceof Merchant it ? it : merchant,
                section instanceof ShopRegion it ? it : region,
                section instanceof LegalTexts it ? it : texts,
                section instanceof LegalNotices it ? it : notices,
                section instanceof ContentPages it ? it : content,
                section instanceof DeliveryOffer it ? it : delivery,
                section instanceof PickupOffer it ? it : pickup,
                section instanceof Vat it ? it : vat,
                section instanceof Invoicing it ? it : invoices,
                section instanceof TimesToPay it ? it : timesToPay,
                section instanceof CustomerLimits it ? it : limits,
                section instanceof AgeRule it ? it : age,
                section instanceof ShopLanguages it ? it : languages,
                section instanceof PaymentMethods it ? it : paymentMethods);
    }
}

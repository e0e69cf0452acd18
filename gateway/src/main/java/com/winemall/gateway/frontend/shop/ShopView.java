package com.winemall.gateway.frontend.shop;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.settings.PriceNote;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The shop's public business details, branding and selling terms.
///
/// @param name the seller's legal name
/// @param representative the business's legal representative
/// @param address the business address
/// @param phone the contact phone number
/// @param email the contact email address
/// @param businessNumber the business registration number
/// @param mailOrderNumber the Korean mail-order registration number
/// @param vatNumber the seller's VAT number
/// @param country the seller's ISO 3166-1 alpha-2 country code
/// @param withdrawalDays the return period, in days
/// @param pricePerLitre whether prices are also shown per litre
/// @param priceNote what the law requires beside each price; absent outside the EU
/// @param withdrawalForm true if the law requires a link to the withdrawal form on each page
/// @param ingredientsFromVintage the first vintage whose ingredients and energy must be shown. If
///   present, the law also requires the allergens of every wine
/// @param ageToConfirm the minimum age that buyers must confirm, in years; absent if an identity
///   provider verifies it
/// @param currency the ISO 4217 currency code
/// @param currencyDigits the number of decimals of the currency; all amounts are in its minor unit
/// @param trial whether the shop is in trial mode, in which no order is shipped
/// @param terms the current version of the terms of sale
/// @param privacy the current version of the privacy policy
/// @param languages the offered languages, primary language first
/// @param shopName the shop's display name
/// @param logo the logo's URL path
/// @param accent the brand colour, as `#rrggbb`
/// @param colours the CSS custom properties derived from `accent`, adjusted for contrast
/// @param intro the home page introduction
/// @param picture the URL path of the home page image
/// @param open whether the merchant has opened the shop
/// @param zone the time zone in which times are displayed
/// @param paymentMethods the enabled payment methods; fewer may apply to a given customer or sale
/// @param invoices whether invoices are issued for payments; absent if the shop has never issued
///   any
/// @param pages the content pages, in menu order
/// @param notices the prescribed notices that the merchant has supplied
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ShopView(
        @Nullable String name,
        @Nullable String representative,
        @Nullable String address,
        @Nullable String phone,
        @Nullable String email,
        @Nullable String businessNumber,
        @Nullable String mailOrderNumber,
        @Nullable String vatNumber,
        @JsonInclude(ALWAYS) String country,
        @JsonInclude(ALWAYS) int withdrawalDays,
        @JsonInclude(ALWAYS) boolean pricePerLitre,
        @Nullable PriceNote priceNote,
        @Nullable Boolean withdrawalForm,
        @Nullable Integer ingredientsFromVintage,
        @Nullable Integer ageToConfirm,
        @JsonInclude(ALWAYS) String currency,
        @JsonInclude(ALWAYS) int currencyDigits,
        @JsonInclude(ALWAYS) boolean trial,
        @JsonInclude(ALWAYS) String terms,
        @JsonInclude(ALWAYS) String privacy,
        List<Language> languages,
        @JsonInclude(ALWAYS) String shopName,
        @Nullable String logo,
        @Nullable String accent,
        @Nullable Map<String, String> colours,
        @Nullable LocalizedText intro,
        @Nullable String picture,
        @JsonInclude(ALWAYS) boolean open,
        @JsonInclude(ALWAYS) String zone,
        List<PaymentMethod> paymentMethods,
        @Nullable Boolean invoices,
        List<ContentLink> pages,
        List<NoticeView> notices) {

    /// A menu entry for a content page.
    ///
    /// @param slug the page's slug
    /// @param title the menu label in each language
    /// @param inFooter true if the footer links to the page; absent if the main menu does
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ContentLink(String slug, LocalizedText title, @Nullable Boolean inFooter) {}

    /// A notice that the law of the shop's country prescribes.
    ///
    /// @param kind the notice
    /// @param display how to show it: as `TEXT`, as a full-width `BANNER`, or as `EXPANDABLE`
    ///   artwork that its title opens
    /// @param title the label and the artwork's text alternative, in each language
    /// @param content the official text in each language or, for artwork, the image's URL path
    /// @param link the URL that the artwork links to, in each language
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record NoticeView(
            PrescribedNotice kind,
            PrescribedNotice.Display display,
            LocalizedText title,
            LocalizedText content,
            @Nullable LocalizedText link) {

        static NoticeView of(LegalNotice notice) {
            var kind = notice.kind();
            var content =
                    kind.display() == PrescribedNotice.Display.TEXT
                            ? notice.content()
                            : notice.content().map(name -> Branding.PICTURES + name);
            return new NoticeView(kind, kind.display(), kind.title(), content, kind.link());
        }
    }

    static ShopView of(ShopSettings settings, TrialMode trial, String terms, String privacy) {
        var merchant = settings.merchant();
        var region = settings.region();
        var branding = settings.branding();
        var invoices = settings.invoices();
        return new ShopView(
                merchant.name(),
                merchant.representative(),
                merchant.address(),
                merchant.phone(),
                merchant.email(),
                merchant.businessNumber(),
                merchant.mailOrderNumber(),
                invoices.vatNumber(),
                region.country(),
                region.withdrawalDays(),
                settings.law().demandsPricePerLitre(),
                PriceNote.of(settings),
                settings.law().isInEuropeanUnion() ? true : null,
                settings.law().demandsFoodInformation()
                        ? ConsumerLaw.FIRST_VINTAGE_WITH_INGREDIENTS
                        : null,
                settings.age().adultCheck() == AdultsOnly.OFF ? settings.law().minimumAge() : null,
                region.currency().getCurrencyCode(),
                settings.currency().digits(),
                trial.trial(),
                terms,
                privacy,
                settings.offeredLanguages(),
                branding.name(),
                branding.logoPath(),
                branding.accent(),
                branding.accent() == null ? null : branding.palette().customProperties(),
                branding.intro(),
                branding.picturePath(),
                settings.opening().open(),
                region.zone().getId(),
                settings.paymentMethods().offered().stream().map(OfferedMethod::method).toList(),
                invoices.firstEnabledAt().map(_ -> invoices.enabled()).orElse(null),
                settings.content().pages().stream()
                        .map(it -> new ContentLink(it.slug(), it.title(), it.inFooter()))
                        .toList(),
                settings.notices().applicableUnder(settings.law()).stream()
                        .map(NoticeView::of)
                        .toList());
    }
}

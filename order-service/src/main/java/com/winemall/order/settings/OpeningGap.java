package com.winemall.order.settings;

import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Messages;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.law.LegalFiles;
import com.winemall.settings.sections.LegalText;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A missing step that keeps a new shop from opening, as far as order-service can tell.
enum OpeningGap {
    /// Particulars that the law demands are missing.
    SELLER,
    /// The shop still has the name of the software.
    SHOP_NAME,
    /// Country, currency and zone are only defaults.
    REGION,
    /// Customers have fewer days for a return than the law of the country demands.
    WITHDRAWAL_DAYS,
    /// The merchant has saved neither delivery nor pick-up.
    FULFILMENT,
    /// No terms of sale are published, or they still have the template's mark or placeholders.
    TERMS,
    /// No privacy policy is published, or it still has the template's mark or placeholders.
    PRIVACY,
    /// The official text or artwork of a notice that the law prescribes is missing.
    NOTICES,
    /// The age check, which works only in Korea, is off there, and the merchant has not decided so.
    AGE_CHECK,
    /// No payment method works for all customers.
    PAYMENT_METHODS,
    /// The backups exist only on this server, and the owner has not declined a copy elsewhere.
    OFF_SITE_BACKUP,
    /// No order was paid. In a live shop, test payments from an earlier trial do not count.
    TRIAL_ORDER;

    private static final Messages TEXTS = Messages.named("orders");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\[[^]]+]");

    /// @param decided the sections whose values the merchant has chosen
    static Set<OpeningGap> in(
            ShopSettings shop,
            Set<SectionName> decided,
            boolean canAllPay,
            boolean hasPaidOrder,
            boolean lacksOffSiteBackup) {
        var gaps = EnumSet.noneOf(OpeningGap.class);
        for (var gap : values()) {
            boolean isGap =
                    switch (gap) {
                        case SELLER -> !shop.merchant().missing(shop.law()).isEmpty();
                        case SHOP_NAME ->
                                shop.branding().name().equals(InitialSettings.PRODUCT_NAME);
                        case REGION -> !decided.contains(SectionName.REGION);
                        case WITHDRAWAL_DAYS ->
                                shop.law().withdrawalDays() < shop.law().withdrawalDaysMin();
                        case FULFILMENT ->
                                !decided.contains(SectionName.DELIVERY)
                                        && !decided.contains(SectionName.PICKUP);
                        case TERMS ->
                                !decided.contains(SectionName.TERMS)
                                        || isUnfinished("terms", shop.texts().terms());
                        case PRIVACY ->
                                !decided.contains(SectionName.PRIVACY)
                                        || isUnfinished("privacy", shop.texts().privacy());
                        case NOTICES -> !shop.notices().missingUnder(shop.law()).isEmpty();
                        case AGE_CHECK ->
                                shop.law().isKorean()
                                        && !decided.contains(SectionName.AGE)
                                        && shop.age().adultCheck() == AdultsOnly.OFF;
                        case PAYMENT_METHODS -> !canAllPay;
                        case OFF_SITE_BACKUP -> lacksOffSiteBackup;
                        case TRIAL_ORDER -> !hasPaidOrder;
                    };
            if (isGap) {
                gaps.add(gap);
            }
        }
        return gaps;
    }

    private static boolean isUnfinished(String name, @Nullable LegalText published) {
        if (published == null) {
            return false;
        }
        var placeholders = placeholdersOfTemplate(name);
        return published.text().byLanguage().entrySet().stream()
                .anyMatch(text ->
                        text.getValue().startsWith(TEXTS.get(text.getKey(), "legal.templateMark"))
                                || placeholders.stream().anyMatch(text.getValue()::contains));
    }

    /// Other brackets are the merchant's own, such as a reference to an annex.
    private static List<String> placeholdersOfTemplate(String name) {
        return LegalFiles.read(name, null).versions().values().stream()
                .flatMap(template -> template.byLanguage().values().stream())
                .flatMap(text -> PLACEHOLDER.matcher(text).results())
                .map(MatchResult::group)
                .toList();
    }
}

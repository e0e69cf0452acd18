package com.winemall.settings;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.payment.OnlineMethod;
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
import com.winemall.settings.sections.PickupOffer.PickupStore;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.settings.sections.ShopLanguages;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.Environment;

/// Reads the defaults of the [ShopSettings]. Each section has these values until the merchant saves
/// it in the console. A `Setting` declares its own default, so this class has only lists, and
/// values that have a format or depend on others.
public final class InitialSettings {

    /// The name of a shop whose merchant has not chosen one.
    public static final String PRODUCT_NAME = "WineMall";

    private InitialSettings() {}

    /// @throws InvalidSettingException if a property has a value that cannot be used
    public static ShopSettings of(Environment environment) {
        return of(Binder.get(environment));
    }

    /// Like [#of(Environment)], for properties such as `winemall.shop.country`.
    public static ShopSettings of(Map<String, String> properties) {
        return of(new Binder(new MapConfigurationPropertySource(properties)));
    }

    private static ShopSettings of(Binder binder) {
        var shop = bind(binder, Shop.class);
        var seller = bind(binder, Seller.class);
        var merchant =
                SectionBuilder.initial(Merchant.class, binder)
                        .set("name", seller.name())
                        .set("email", seller.email())
                        .build();
        var law = new ConsumerLaw(shop.country(), shop.zone(), shop.withdrawalDays());
        var sellerName =
                seller.name() == null || seller.name().isBlank() ? PRODUCT_NAME : seller.name();
        // A shop whose properties name the seller is set up without the console, so it does not
        // wait to be opened there.
        boolean isOpen = Objects.requireNonNullElse(shop.open(), merchant.missing(law).isEmpty());
        var fulfilment = bind(binder, Fulfilment.class);
        var methods = bind(binder, Methods.class);
        var settings =
                new ShopSettings(
                        0,
                        SectionBuilder.initial(Opening.class, binder).set("open", isOpen).build(),
                        SectionBuilder.initial(Branding.class, binder)
                                .set("name", shop.name().isBlank() ? sellerName : shop.name())
                                .build(),
                        merchant,
                        SectionBuilder.initial(ShopRegion.class, binder)
                                .set("country", law.country())
                                .set("zone", law.zone())
                                .set("currency", new ShopCurrency(shop.currency()).currency())
                                .set("withdrawalDays", law.withdrawalDays())
                                .build(),
                        LegalTexts.UNPUBLISHED,
                        LegalNotices.NONE,
                        ContentPages.NONE,
                        SectionBuilder.initial(DeliveryOffer.class, binder)
                                .set("countries", fulfilment.countries())
                                .set("zones", List.of())
                                .build(),
                        SectionBuilder.initial(PickupOffer.class, binder)
                                .set(
                                        "stores",
                                        fulfilment.stores().stream().map(Store::store).toList())
                                .set("removedStores", List.of())
                                .build(),
                        SectionBuilder.initial(Vat.class, binder).set("changes", List.of()).build(),
                        SectionBuilder.initial(Invoicing.class, binder)
                                .set("periods", List.of())
                                .build(),
                        SectionBuilder.initial(TimesToPay.class, binder).build(),
                        SectionBuilder.initial(CustomerLimits.class, binder).build(),
                        SectionBuilder.initial(AgeRule.class, binder).build(),
                        SectionBuilder.initial(ShopLanguages.class, binder)
                                .set(
                                        "offered",
                                        shop.languages().stream()
                                                .map(InitialSettings::language)
                                                .toList())
                                .build(),
                        SectionBuilder.initial(PaymentMethods.class, binder)
                                .set(
                                        "offered",
                                        methods.offered().stream()
                                                .distinct()
                                                .map(OfferedMethod::toAll)
                                                .toList())
                                .set("onlineMethods", List.of(OnlineMethod.CARD))
                                .set("account", methods.account())
                                .build());
        requireFulfilment(settings.pickup(), settings.delivery());
        return settings;
    }

    private static void requireFulfilment(PickupOffer pickup, DeliveryOffer delivery) {
        if (!pickup.offered() && !delivery.offered()) {
            throw new InvalidSettingException(
                    "winemall.fulfilment",
                    "needs pickup or delivery",
                    "Offer one of them, so that orders can reach their customers");
        }
        if (pickup.offered() && pickup.stores().isEmpty()) {
            throw new InvalidSettingException(
                    "winemall.fulfilment.stores",
                    "has to name a store",
                    "Add one, or set winemall.fulfilment.pickup to false");
        }
    }

    private static Language language(String code) {
        return Languages.find(code)
                .orElseThrow(() ->
                        new InvalidSettingException(
                                "winemall.shop.languages",
                                "has the unknown language " + code,
                                "Choose among " + Languages.all()));
    }

    private static <T> T bind(Binder binder, Class<T> properties) {
        var prefix =
                Objects.requireNonNull(properties.getAnnotation(ConfigurationProperties.class))
                        .value();
        return binder.bindOrCreate(prefix, properties);
    }

    @ConfigurationProperties("winemall.shop")
    record Shop(
            @Nullable Boolean open,
            @DefaultValue("") String name,
            @DefaultValue("KR") String country,
            @DefaultValue("Asia/Seoul") ZoneId zone,
            @DefaultValue("KRW") Currency currency,
            @DefaultValue("0") int withdrawalDays,
            @DefaultValue List<String> languages) {}

    @ConfigurationProperties("winemall.merchant")
    record Seller(@Nullable String name, @Nullable String email) {}

    @ConfigurationProperties("winemall.fulfilment")
    record Fulfilment(@DefaultValue List<Store> stores, @DefaultValue List<String> countries) {}

    /// Each text is given by the codes of its languages.
    record Store(
            UUID id,
            @DefaultValue Map<String, String> name,
            @DefaultValue Map<String, String> address,
            @DefaultValue Map<String, String> hours,
            String licence,
            boolean closed) {

        PickupStore store() {
            return new PickupStore(
                    id,
                    text("name", name),
                    text("address", address),
                    text("hours", hours),
                    licence,
                    closed);
        }

        private static LocalizedText text(String field, Map<String, String> byCode) {
            InvalidSettingException.require(
                    "winemall.fulfilment.stores[]." + field + ".en",
                    byCode.get("en"),
                    "Give each text of a store at least in English");
            return Languages.text(LocalizedText.ofCodes(byCode)::in);
        }
    }

    @ConfigurationProperties("winemall.payment-methods")
    record Methods(
            @DefaultValue("PROVIDER") List<PaymentMethod> offered, @Nullable BankAccount account) {

        Methods {
            if (account != null) {
                var advice = "Give the bank, the number and the holder of the account";
                InvalidSettingException.require(
                        "winemall.payment-methods.account.bank", account.bank(), advice);
                InvalidSettingException.require(
                        "winemall.payment-methods.account.number", account.number(), advice);
                InvalidSettingException.require(
                        "winemall.payment-methods.account.holder", account.holder(), advice);
            } else if (offered.contains(PaymentMethod.TRANSFER)) {
                throw new InvalidSettingException(
                        "winemall.payment-methods.account",
                        "is needed for transfers",
                        "Give its bank, number and holder, or do not offer TRANSFER");
            }
        }
    }
}

package com.winemall.settings;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.PaymentMethod;
import com.winemall.settings.PickupOffer.PickupStore;
import java.math.BigDecimal;
import java.time.Duration;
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

/// Reads the first values of the [ShopSettings] from the properties. Each section has these values
/// until the merchant saves it in the console.
public final class InitialSettings {

    /// The name of a shop whose merchant has not chosen one.
    public static final String PRODUCT_NAME = "WineMall";

    private InitialSettings() {}

    /// @throws InvalidSetting if a property has a value that cannot be used
    public static ShopSettings of(Environment environment) {
        return of(Binder.get(environment));
    }

    /// Like [#of(Environment)], for properties such as `winemall.shop.country`.
    public static ShopSettings of(Map<String, String> properties) {
        return of(new Binder(new MapConfigurationPropertySource(properties)));
    }

    private static ShopSettings of(Binder binder) {
        var shop = bind(binder, Shop.class);
        var merchant = bind(binder, Merchant.class);
        var fulfilment = bind(binder, Fulfilment.class);
        var times = bind(binder, Times.class);
        var unpaid = bind(binder, Unpaid.class);
        var law = new ConsumerLaw(shop.country(), shop.zone(), shop.withdrawalDays());
        var currency = new ShopCurrency(shop.currency());
        var seller =
                merchant.name() == null || merchant.name().isBlank()
                        ? PRODUCT_NAME
                        : merchant.name();
        return new ShopSettings(
                0,
                // A shop whose properties name the seller is set up without the console, so it
                // does not wait to be opened there.
                new Opening(
                        Objects.requireNonNullElse(shop.open(), merchant.missing(law).isEmpty())),
                new Look(shop.name().isBlank() ? seller : shop.name(), null, null, null, null),
                merchant,
                new ShopRegion(
                        law.country(), law.zone(), currency.currency(), law.withdrawalDays()),
                new LegalTexts(null, null),
                new DeliveryOffer(
                        fulfilment.delivery(),
                        fulfilment.deliveryCost(),
                        fulfilment.deliveryFreeFrom(),
                        fulfilment.countries(),
                        List.of()),
                new PickupOffer(
                        fulfilment.pickup(),
                        fulfilment.collectWithin(),
                        fulfilment.stores().stream().map(Store::store).toList(),
                        List.of()),
                new Vat(shop.vatPercent()),
                new TimesToPay(times.paymentWindow(), times.reservationWindow()),
                new CustomerLimits(
                        unpaid.bottlesMax(),
                        unpaid.lapsedOrdersMax(),
                        unpaid.pause(),
                        bind(binder, Reservations.class).unitsMax()),
                new AgeRule(shop.adultCheck()),
                new ShopLanguages(
                        shop.languages().stream().map(InitialSettings::language).toList()),
                bind(binder, Methods.class).section());
    }

    private static Language language(String code) {
        return Languages.find(code)
                .orElseThrow(() ->
                        new InvalidSetting(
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

    private static void requireAtLeast(long least, long value, String property) {
        if (value < least) {
            throw new InvalidSetting(property, "is too small", "Set at least " + least);
        }
    }

    @ConfigurationProperties("winemall.shop")
    record Shop(
            @Nullable Boolean open,
            @DefaultValue("") String name,
            @DefaultValue("KR") String country,
            @DefaultValue("Asia/Seoul") ZoneId zone,
            @DefaultValue("KRW") Currency currency,
            @DefaultValue("0") int withdrawalDays,
            @Nullable BigDecimal vatPercent,
            @DefaultValue("OFF") AdultsOnly adultCheck,
            @DefaultValue List<String> languages) {}

    @ConfigurationProperties("winemall.fulfilment")
    record Fulfilment(
            @DefaultValue("false") boolean pickup,
            @DefaultValue("true") boolean delivery,
            @DefaultValue("14d") Duration collectWithin,
            @DefaultValue List<Store> stores,
            @DefaultValue("0") long deliveryCost,
            @Nullable Long deliveryFreeFrom,
            @DefaultValue List<String> countries) {

        Fulfilment {
            if (!pickup && !delivery) {
                throw new InvalidSetting(
                        "winemall.fulfilment",
                        "needs pickup or delivery",
                        "Offer one of them, so that orders can reach their customers");
            }
            if (pickup && stores.isEmpty()) {
                throw new InvalidSetting(
                        "winemall.fulfilment.stores",
                        "has to name a store",
                        "Add one, or set winemall.fulfilment.pickup to false");
            }
            requireAtLeast(0, deliveryCost, "winemall.fulfilment.delivery-cost");
        }
    }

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
            InvalidSetting.require(
                    "winemall.fulfilment.stores[]." + field + ".en",
                    byCode.get("en"),
                    "Give each text of a store at least in English");
            return Languages.text(LocalizedText.ofCodes(byCode)::in);
        }
    }

    @ConfigurationProperties("winemall.orders")
    record Times(
            @DefaultValue("5m") Duration paymentWindow,
            @DefaultValue("24h") Duration reservationWindow) {}

    @ConfigurationProperties("winemall.ways-to-pay")
    record Methods(
            @DefaultValue("PROVIDER") List<PaymentMethod> offered,
            @DefaultValue("3d") Duration atPickupWithin,
            @DefaultValue("2d") Duration transferWithin,
            @Nullable BankAccount account) {

        Methods {
            if (account != null) {
                var advice = "Give the bank, the number and the holder of the account";
                InvalidSetting.require("winemall.ways-to-pay.account.bank", account.bank(), advice);
                InvalidSetting.require(
                        "winemall.ways-to-pay.account.number", account.number(), advice);
                InvalidSetting.require(
                        "winemall.ways-to-pay.account.holder", account.holder(), advice);
            } else if (offered.contains(PaymentMethod.TRANSFER)) {
                throw new InvalidSetting(
                        "winemall.ways-to-pay.account",
                        "is needed for transfers",
                        "Give its bank, number and holder, or do not offer TRANSFER");
            }
        }

        PaymentMethods section() {
            return new PaymentMethods(
                    offered.stream().distinct().map(OfferedMethod::toAll).toList(),
                    atPickupWithin,
                    transferWithin,
                    account);
        }
    }

    @ConfigurationProperties("winemall.orders.unpaid")
    record Unpaid(
            @DefaultValue("24") int bottlesMax,
            @DefaultValue("3") int lapsedOrdersMax,
            @DefaultValue("1h") Duration pause) {

        Unpaid {
            requireAtLeast(0, bottlesMax, "winemall.orders.unpaid.bottles-max");
            requireAtLeast(0, lapsedOrdersMax, "winemall.orders.unpaid.lapsed-orders-max");
        }
    }

    @ConfigurationProperties("winemall.reservations")
    record Reservations(@DefaultValue("12") int unitsMax) {

        Reservations {
            requireAtLeast(1, unitsMax, "winemall.reservations.units-max");
        }
    }
}

package com.winemall.order.settings;

import static com.winemall.starter.clients.api.StoredAmount.Kind.DELIVERY_COST;
import static com.winemall.starter.clients.api.StoredAmount.Kind.FREE_DELIVERY_FROM;
import static com.winemall.starter.clients.api.StoredAmount.Kind.WINE_PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CurrencyChangeTest {

    private static final ShopSettings IN_WON = InitialSettings.of(Map.of());
    private static final Currency EURO = Currency.getInstance("EUR");
    private static final StoredAmount BAROLO = new StoredAmount(WINE_PRICE, "Barolo", 19_000);

    private final List<StoredAmount> stored = new ArrayList<>();
    private final CurrencyChangePolicy policy = new CurrencyChangePolicy(List.of(() -> stored));

    @Test
    void a_shop_without_amounts_changes_its_currency_freely() {
        assertAccepted(EURO, null);
    }

    @Test
    void a_price_needs_a_confirmation_for_another_currency_only() {
        stored.add(BAROLO);

        assertRejected(EURO, null);
        assertAccepted(Currency.getInstance("KRW"), null);
        assertAccepted(EURO, policy.preview(IN_WON, EURO).confirmation());
    }

    @Test
    void a_confirmation_covers_only_the_currency_and_the_amounts_that_were_shown() {
        stored.add(BAROLO);
        var confirmation = policy.preview(IN_WON, EURO).confirmation();

        assertRejected(Currency.getInstance("JPY"), confirmation);
        stored.set(0, new StoredAmount(WINE_PRICE, "Barolo", 21_000));
        assertRejected(EURO, confirmation);
    }

    @Test
    void delivery_rates_are_listed_before_a_long_list_of_wines() {
        var jeju =
                new DeliveryZone(
                        "Jeju",
                        List.of("KR"),
                        List.of("63"),
                        List.of(new DeliveryPrice(6, 0), new DeliveryPrice(null, 6_000)),
                        90_000L);
        var shop =
                IN_WON.with(
                        new DeliveryOffer(
                                true, 3_000, null, null, false, List.of(), List.of(jeju)));
        stored.addAll(Collections.nCopies(CurrencyChangePolicy.LISTED_MAX, BAROLO));

        var preview = policy.preview(shop, EURO);

        assertThat(preview.amounts())
                .hasSize(CurrencyChangePolicy.LISTED_MAX)
                .startsWith(
                        new StoredAmount(DELIVERY_COST, "", 3_000),
                        new StoredAmount(DELIVERY_COST, "Jeju", 6_000),
                        new StoredAmount(FREE_DELIVERY_FROM, "Jeju", 90_000),
                        BAROLO);
        assertThat(preview.total()).isEqualTo(CurrencyChangePolicy.LISTED_MAX + 3);
        assertThat(preview.currencyDigits()).isEqualTo(2);
    }

    private void assertAccepted(Currency currency, String confirmation) {
        assertThatCode(() -> policy.requireConfirmed(IN_WON, currency, confirmation))
                .doesNotThrowAnyException();
    }

    private void assertRejected(Currency currency, String confirmation) {
        assertThatThrownBy(() -> policy.requireConfirmed(IN_WON, currency, confirmation))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.problem().code()).isEqualTo("AMOUNTS_NOT_CONFIRMED"));
    }
}

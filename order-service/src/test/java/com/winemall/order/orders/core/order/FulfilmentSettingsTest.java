package com.winemall.order.orders.core.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.LocalizedText;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.settings.delivery.PostalCodeFormat;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.sections.PickupOffer;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FulfilmentSettingsTest {

    private static final LocalizedText TEXT = LocalizedText.of("Seoul", "서울");
    private static final Store STORE =
            new Store(new StoreId(new UUID(1, 1)), TEXT, TEXT, TEXT, "104-81-00000");

    @Test
    void a_shop_in_korea_lets_customers_collect_and_sends_nothing() {
        var settings = settings(true, false, STORE);

        assertThat(settings.offers(Fulfilment.Type.PICKUP)).isTrue();
        assertThat(settings.offers(Fulfilment.Type.DELIVERY)).isFalse();
        assertThat(settings.store(null)).contains(STORE);
        assertThat(settings.store(STORE.id())).contains(STORE);
        assertThat(settings.store(new StoreId(new UUID(2, 2)))).isEmpty();
    }

    @Test
    void delivery_is_free_from_a_price_of_the_wines_on() {
        var address = new Fulfilment.Address("Kim", "010", "04524", "Seoul", null, "KR");
        var sent = Fulfilment.delivery(address);
        var settings =
                new FulfilmentSettings(
                        true,
                        true,
                        Duration.ofDays(14),
                        List.of(STORE),
                        Tariff.flat(3_000, 50_000L, List.of()));

        var rate = settings.rateTo(sent).orElseThrow();
        assertThat(rate.costOf(new Bottles(1), 49_999)).isEqualTo(3_000);
        assertThat(rate.costOf(new Bottles(1), 50_000)).isZero();
        assertThat(settings.chargesDelivery(Fulfilment.pickup(STORE.id()))).isFalse();
    }

    @Test
    void a_removed_store_is_kept_but_takes_no_orders() {
        var open = new PickupStore(new UUID(1, 1), TEXT, TEXT, TEXT, "1", false);
        var closed = new PickupStore(new UUID(1, 2), TEXT, TEXT, TEXT, "2", true);
        var removed = new PickupStore(new UUID(1, 3), TEXT, TEXT, TEXT, "3", false);

        var stores =
                Store.allOf(
                        new PickupOffer(
                                true,
                                Duration.ofDays(14),
                                List.of(open, closed),
                                List.of(removed)));

        assertThat(stores).map(Store::closed).containsExactly(false, true, true);
        assertThat(stores).map(Store::removed).containsExactly(false, false, true);
    }

    @Test
    void an_address_needs_a_postal_code_only_in_a_country_that_has_them() {
        assertThat(PostalCodeFormat.existsIn("KR")).isTrue();
        assertThat(PostalCodeFormat.existsIn("ZW")).isFalse();
    }

    private static FulfilmentSettings settings(boolean pickup, boolean delivery, Store... stores) {
        return new FulfilmentSettings(
                pickup,
                delivery,
                Duration.ofDays(14),
                List.of(stores),
                Tariff.flat(0, null, List.of()));
    }
}

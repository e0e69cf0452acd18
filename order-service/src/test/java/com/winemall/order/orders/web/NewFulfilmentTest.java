package com.winemall.order.orders.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.LocalizedText;
import com.winemall.order.orders.core.Fulfilment;
import com.winemall.order.orders.core.FulfilmentSettings;
import com.winemall.order.orders.core.Store;
import com.winemall.order.orders.core.StoreId;
import com.winemall.settings.Tariff;
import com.winemall.starter.web.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NewFulfilmentTest {

    private static final LocalizedText TEXT = LocalizedText.of("Seoul", "서울");
    private static final List<Store> STORES =
            List.of(new Store(new StoreId(new UUID(1, 1)), TEXT, TEXT, TEXT, "1"));

    @Test
    void a_fulfilment_that_is_not_offered_is_refused() {
        var inKorea =
                new FulfilmentSettings(
                        true, false, Duration.ofDays(14), STORES, Tariff.flat(0, null, List.of()));
        var abroad =
                new FulfilmentSettings(
                        false,
                        true,
                        Duration.ofDays(14),
                        List.of(),
                        Tariff.flat(0, null, List.of()));
        var address = new NewFulfilment.Address("Kim", "010", "04524", "Seoul", null, null, "KR");

        assertThatThrownBy(() ->
                        new NewFulfilment(Fulfilment.Type.DELIVERY, null, address, null)
                                .resolve(inKorea, "KR", ""))
                .hasMessageContaining("choose PICKUP");
        assertThatThrownBy(() ->
                        new NewFulfilment(Fulfilment.Type.PICKUP, null, null, null)
                                .resolve(abroad, "FR", ""))
                .hasMessageContaining("choose DELIVERY");
    }

    @Test
    void the_country_is_the_shops_and_a_post_code_is_needed_where_there_are_any() {
        var address =
                new NewFulfilment.Address("Chan", "852", null, "1 Queen's Road", null, null, null);

        assertThat(address.delivery(" ", "HK", ""))
                .isEqualTo(
                        Fulfilment.delivery(
                                new Fulfilment.Address(
                                        "Chan", "852", "", "1 Queen's Road", null, "HK")));
        assertThatThrownBy(() -> address.delivery(null, "KR", ""))
                .isInstanceOf(ProblemException.class);
    }
}

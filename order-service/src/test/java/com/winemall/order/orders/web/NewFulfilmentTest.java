package com.winemall.order.orders.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.list;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.Tariff;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewFulfilmentTest {

    private static final LocalizedText TEXT = LocalizedText.of("Seoul", "서울");
    private static final Tariff FLAT = Tariff.flat(0, null, List.of());
    private static final List<Store> STORES =
            List.of(new Store(new StoreId(new UUID(1, 1)), TEXT, TEXT, TEXT, "1"));

    @Test
    void a_fulfilment_that_is_not_offered_is_rejected() {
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
        var address =
                new NewFulfilment.NewAddress(
                        "Kim", "010-1234-5678", "04524", "Seoul", null, null, "KR");

        assertThatThrownBy(() ->
                        new NewFulfilment(Fulfilment.Type.DELIVERY, null, address, null)
                                .resolve(inKorea, "KR", ""))
                .hasMessageContaining("choose PICKUP");
        assertThatThrownBy(() ->
                        new NewFulfilment(Fulfilment.Type.PICKUP, null, null, null)
                                .resolve(abroad, "FR", ""))
                .hasMessageContaining("choose DELIVERY");
    }

    @ParameterizedTest
    @CsvSource({",", "' ',"})
    void a_phone_number_is_optional_unless_the_merchant_requires_it(String phone) {
        var address =
                new NewFulfilment.NewAddress("Kim", phone, "04524", "Seoul", null, null, "KR");
        var request = new NewFulfilment(Fulfilment.Type.DELIVERY, null, address, null);
        var optional = new FulfilmentSettings(false, true, Duration.ZERO, List.of(), FLAT);
        var required = new FulfilmentSettings(false, true, Duration.ZERO, List.of(), FLAT, true);

        var rejection =
                catchThrowableOfType(
                        ProblemException.class, () -> request.resolve(required, "KR", ""));

        assertThat(request.resolve(optional, "KR", "").address().phone()).isEmpty();
        assertThat(rejection.members().get("errors"))
                .asInstanceOf(list(InvalidField.class))
                .map(InvalidField::field)
                .containsExactly("address.phone");
    }

    @Test
    void the_country_is_the_shops_and_a_postal_code_is_needed_where_there_are_any() {
        var address =
                new NewFulfilment.NewAddress(
                        "Chan", "2123 4567", null, "1 Queen's Road", null, null, null);

        assertThat(address.delivery(" ", FLAT, "HK", ""))
                .isEqualTo(
                        Fulfilment.delivery(
                                new Fulfilment.Address(
                                        "Chan", "2123 4567", "", "1 Queen's Road", null, "HK")));
        assertThatThrownBy(() -> address.delivery(null, FLAT, "KR", ""))
                .isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "KR, 02-312-3456",
        "FR, 06 12 34 56 78",
        "FR, 010-1234-5678",
        "FR, +1 201-555-0123"
    })
    void a_phone_number_is_dialled_at_the_address_or_at_the_shop(String country, String phone) {
        var address =
                new NewFulfilment.NewAddress("Kim", phone, "63 122", "1", null, null, country);

        assertThat(address.delivery(null, FLAT, "KR", "").address())
                .isEqualTo(new Fulfilment.Address("Kim", phone, "63122", "1", null, country));
    }

    @ParameterizedTest
    @CsvSource({"none, x", "010, 0452", "010-1234, 045244", "+999 1234 5678, SW1A 1AA"})
    void a_wrong_phone_number_and_an_invalid_postal_code_are_both_named(String phone, String code) {
        var address = new NewFulfilment.NewAddress("Kim", phone, code, "Seoul", null, null, null);

        var rejection =
                catchThrowableOfType(
                        ProblemException.class, () -> address.delivery(null, FLAT, "KR", ""));

        assertThat(rejection.members().get("errors"))
                .asInstanceOf(list(InvalidField.class))
                .map(InvalidField::field)
                .containsExactly("address.phone", "address.postalCode");
    }

    @ParameterizedTest
    @CsvSource({"IE, , ''", "IE, ' ', ''", "IE, d02x285, D02 X285", "CL, , ''", "MT, , ''"})
    void an_optional_postal_code_may_be_omitted(String country, String input, String stored) {
        assertThat(in(country, input).delivery(null, FLAT, "KR", "").address().postalCode())
                .isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({"IE, none", "IE, -", "FR, ''", "US,"})
    void an_invalid_optional_postal_code_and_a_missing_required_one_are_rejected(
            String country, String input) {
        assertThatThrownBy(() -> in(country, input).delivery(null, FLAT, "KR", ""))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void an_optional_postal_code_is_required_where_a_zone_depends_on_it() {
        var prices = List.of(new DeliveryPrice(null, 900));
        var tariff =
                new Tariff(
                        List.of(
                                new DeliveryZone(
                                        "Galway", List.of("IE"), List.of("H91"), prices, null),
                                new DeliveryZone("World", List.of(), List.of(), prices, null)));

        assertThatThrownBy(() -> in("IE", null).delivery(null, tariff, "KR", ""))
                .isInstanceOf(ProblemException.class);
        assertThat(in("MT", null).delivery(null, tariff, "KR", "").address().postalCode())
                .isEmpty();
    }

    private static NewFulfilment.NewAddress in(String country, String postalCode) {
        return new NewFulfilment.NewAddress(
                "Kim", "010-1234-5678", postalCode, "1 Main Street", null, "Town", country);
    }
}

package com.winemall.settings.sections;

import static com.winemall.contracts.order.PaymentMethod.AT_PICKUP;
import static com.winemall.contracts.order.PaymentMethod.PROVIDER;
import static com.winemall.contracts.order.PaymentMethod.TRANSFER;
import static com.winemall.settings.payment.OfferedMethod.toAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.payment.OnlineMethod;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PaymentMethodsTest {

    private static final UUID CLUB = new UUID(0, 1);
    private static final Set<CustomerGroupId> MEMBER = Set.of(new CustomerGroupId(CLUB));
    private static final Duration DAY = Duration.ofDays(1);
    private static final ShopSettings SHOP =
            InitialSettings.of(Map.of())
                    .with(new PickupOffer(true, DAY, List.of(), List.of()))
                    .with(
                            new PaymentMethods(
                                    List.of(
                                            toAll(PROVIDER),
                                            toAll(AT_PICKUP),
                                            new OfferedMethod(TRANSFER, List.of(CLUB))),
                                    List.of(OnlineMethod.CARD),
                                    DAY,
                                    DAY,
                                    new BankAccount("Bank", "1", "Cellar"),
                                    null));

    @Test
    void a_method_that_is_limited_to_a_group_is_offered_only_to_its_members() {
        assertThat(SHOP.paymentMethodsFor(Set.of(), List.of(), true))
                .containsExactly(PROVIDER, AT_PICKUP);
        assertThat(SHOP.paymentMethodsFor(MEMBER, List.of(), true))
                .containsExactly(PROVIDER, AT_PICKUP, TRANSFER);
    }

    @Test
    void a_method_that_cannot_work_is_not_offered() {
        var withoutPickup = SHOP.with(new PickupOffer(false, DAY, List.of(), List.of()));

        assertThat(withoutPickup.paymentMethodsFor(MEMBER, List.of(), false))
                .containsExactly(TRANSFER);
    }

    @Test
    void online_methods_of_another_currency_are_left_out_and_cards_replace_the_last_one() {
        var initial = InitialSettings.of(Map.of()).paymentMethods();
        var local =
                SectionBuilder.from(initial)
                        .set("onlineMethods", List.of(OnlineMethod.IDEAL, OnlineMethod.TWINT))
                        .build();

        assertThat(initial.onlineMethods()).containsExactly(OnlineMethod.CARD);
        assertThat(local.onlineMethodsIn("EUR")).containsExactly(OnlineMethod.IDEAL);
        assertThat(local.onlineMethodsIn("CHF")).containsExactly(OnlineMethod.TWINT);
        assertThat(local.onlineMethodsIn("GBP")).containsExactly(OnlineMethod.CARD);
    }

    @Test
    void a_sale_narrows_the_methods_and_cannot_widen_them() {
        var sale =
                List.of(
                        toAll(PROVIDER),
                        new OfferedMethod(AT_PICKUP, List.of(CLUB)),
                        toAll(TRANSFER));

        assertThat(SHOP.paymentMethodsFor(Set.of(), sale, true)).containsExactly(PROVIDER);
        assertThat(SHOP.paymentMethodsFor(MEMBER, sale, true))
                .containsExactly(PROVIDER, AT_PICKUP, TRANSFER);
    }

    @Test
    void a_sale_whose_only_method_is_gone_has_those_of_the_shop() {
        assertThat(SHOP.paymentMethodsFor(Set.of(), List.of(toAll(PROVIDER)), false))
                .containsExactly(AT_PICKUP);
    }

    @Test
    void the_properties_offer_transfers_only_with_an_account() {
        var properties =
                new HashMap<>(Map.of("winemall.payment-methods.offered", "AT_PICKUP,TRANSFER"));
        assertThatThrownBy(() -> InitialSettings.of(properties))
                .hasRootCauseInstanceOf(InvalidSettingException.class);

        List.of("bank", "number", "holder")
                .forEach(it -> properties.put("winemall.payment-methods.account." + it, it));

        assertThat(InitialSettings.of(properties).paymentMethods())
                .isEqualTo(
                        new PaymentMethods(
                                List.of(toAll(AT_PICKUP), toAll(TRANSFER)),
                                List.of(OnlineMethod.CARD),
                                Duration.ofDays(3),
                                Duration.ofDays(2),
                                new BankAccount("bank", "number", "holder"),
                                null));
    }
}

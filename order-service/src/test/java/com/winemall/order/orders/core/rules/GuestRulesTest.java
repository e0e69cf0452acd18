package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.heldFor;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.day;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GuestRulesTest {

    private static final CustomerId GUEST = StoredOrder.CUSTOMER;
    private static final CustomerId MEMBER = new CustomerId(new UUID(0, 77));
    private static final Fulfilment ELSEWHERE =
            Fulfilment.delivery(new Fulfilment.Address("Lee", "011", "04525", "Busan", null, "KR"));

    private final StoredOrder it = anOrder(TO_ADDRESS).paymentRequested();

    @Test
    void a_redirection_from_another_browser_waits_for_staff() {
        claim(it.paid());
        assertThat(it.order.hold()).isNull();

        redirect(ELSEWHERE, null);

        assertThat(pack()).satisfies(heldFor(FulfilmentHold.REDIRECTED));
        it.then(locked -> locked.holds().endReview());
        assertThat(pack()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void the_hold_ends_when_the_guests_address_is_back() {
        claim(it.paid());
        redirect(ELSEWHERE, null);

        redirect(TO_ADDRESS, null);

        assertThat(it.order.hold()).isNull();
    }

    @Test
    void a_redirection_from_the_guests_browser_needs_no_staff_and_makes_the_claim_final() {
        claim(it.paid());

        redirect(ELSEWHERE, GUEST);
        takeBack();

        assertThat(it.order.hold()).isNull();
        assertThat(it.order.customerId()).isEqualTo(MEMBER);
    }

    @Test
    void the_guest_takes_the_order_back_with_its_address_and_its_total() {
        long total = claim(it.paid()).order.total();
        redirect(ELSEWHERE, null);

        takeBack();

        assertThat(it.order.customerId()).isEqualTo(GUEST);
        assertThat(it.order.fulfilment()).isEqualTo(TO_ADDRESS);
        assertThat(it.order.hold()).isNull();
        assertThat(it.order.total()).isEqualTo(total);
        assertThat(it.batch.events())
                .hasExactlyElementsOfTypes(
                        OrderEvent.OrderClaimed.class, OrderEvent.AddressChanged.class)
                .extracting("customerId")
                .containsOnly(GUEST);
    }

    @Test
    void an_order_that_was_packed_for_the_other_address_comes_back_on_hold() {
        claim(it.paid());
        redirect(ELSEWHERE, null);
        it.then(locked -> locked.holds().endReview());
        pack();

        takeBack();

        assertThat(it.order.customerId()).isEqualTo(GUEST);
        assertThat(it.order.hold()).isEqualTo(FulfilmentHold.REDIRECTED);
    }

    @Test
    void a_shipped_order_stays_with_the_account() {
        claim(it.paid()).then(locked -> locked.box().ship(StoredOrder.PARCEL));

        takeBack();

        it.assertUnchanged();
        assertThat(it.order.customerId()).isEqualTo(MEMBER);
    }

    @Test
    void an_order_that_the_account_has_paid_for_stays_with_it() {
        claim(it).paid();

        redirect(ELSEWHERE, null);
        takeBack();

        assertThat(it.order.customerId()).isEqualTo(MEMBER);
        assertThat(it.order.hold()).isNull();
    }

    @Test
    void a_correction_that_is_delivered_again_does_not_undo_a_later_claim() {
        claim(it.paid().at(day(2)));

        takeBack();

        assertThat(it.order.customerId()).isEqualTo(MEMBER);
    }

    @Test
    void erasing_the_account_also_erases_the_guests_address() {
        claim(it.paid()).then(LockedOrder::erasePersonalData);

        assertThat(it.order.placement().claimedFulfilment()).isNull();
    }

    private static StoredOrder claim(StoredOrder order) {
        return order.then(locked -> locked.guest().claimFor(MEMBER));
    }

    private void redirect(Fulfilment to, @Nullable CustomerId formerGuest) {
        it.then(locked -> {
            assertThat(locked.box().changeAddress(to, false)).isInstanceOf(Outcome.Done.class);
            locked.guest().reviewRedirection(formerGuest);
        });
    }

    private Outcome pack() {
        return it.change(locked -> locked.box().pack());
    }

    private void takeBack() {
        it.then(locked -> locked.guest().takeBackFor(GUEST, day(1)));
    }
}

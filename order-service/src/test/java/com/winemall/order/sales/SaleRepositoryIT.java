package com.winemall.order.sales;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.plan;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleCancellation;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.Shrinkage;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.tokens.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;

/// Each test is rolled back, so no polling job sees its rows.
@OrderServiceTest
@Transactional
class SaleRepositoryIT {

    private final SaleId id = new SaleId(UUID.randomUUID());
    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final Sale planned =
            Sale.planned(
                    id, new Sale.Item(id, 0), SaleKind.RELEASE, plan(5), Leftover.FOR_SALE, NOON);

    @Autowired private SaleRepository sales;

    @Test
    void a_sale_without_optional_values_is_read_as_it_was_stored() {
        sales.store(planned);

        assertThat(sales.findOffer(id)).contains(new Offer(List.of(planned)));
    }

    @Test
    void a_sale_with_all_values_is_read_as_it_was_stored() {
        var itemId = new SaleId(UUID.randomUUID());
        var plan =
                plan(5, new Tier(Grade.STANDARD, NOON, 2, 1, null))
                        .with()
                        .price(100L)
                        .hasWaitlist(true)
                        .arrivalsPerSecond(7)
                        .paymentWindow(Duration.ofHours(2))
                        .safeguards(new Safeguards(Duration.ofSeconds(30), at(1), true, true))
                        .message("For you")
                        .paymentMethods(List.of(OfferedMethod.toAll(PaymentMethod.TRANSFER)))
                        .minimumBottles(6)
                        .ballot(new BallotTerms(at(2), at(3), END, 2, null))
                        .build();
        var item =
                new Sale(
                        itemId,
                        SaleKind.BALLOT,
                        plan,
                        LocalizedText.of("Barolo"),
                        750,
                        new Leftover(Leftover.Destination.RELEASE, id, itemId),
                        SaleStatus.OPEN,
                        at(-1),
                        8,
                        9,
                        10,
                        new Shrinkage(11, 12, "Broken", at(4), false, 13, 14),
                        new Sale.Offers(at(5), true, 15, at(6)),
                        new SaleCancellation("Sorry", at(7), customer.value(), 16, at(8)),
                        at(9),
                        at(10),
                        at(11),
                        new Sale.Item(id, 1));

        sales.store(planned);
        sales.store(item);

        assertThat(sales.findOffer(id)).contains(new Offer(List.of(planned, item)));
    }

    @Test
    void a_cancellation_that_has_notified_no_customer_is_kept() {
        var cancelled =
                planned.withCancellation(new SaleCancellation("Sorry", NOON, null, 0, null));

        sales.store(planned);
        sales.store(cancelled);

        assertThat(sales.findOffer(id)).contains(new Offer(List.of(cancelled)));
    }

    @Test
    void a_share_is_read_as_it_was_stored() {
        var share = new Share(customer, 1, 2, 3, 1, 1, true, false, false);
        var effects = new SaleEffects();
        effects.shares().put(customer, share);
        sales.store(planned);

        sales.store(id, effects);

        assertThat(sales.balancesOf(id, Set.of(customer)).shareOf(customer)).isEqualTo(share);
    }

    @Test
    void a_lot_is_read_as_it_was_stored() {
        var lot = new BallotLot(id, "0a", customer, 4, true, 3, 2, 1, false, null);
        sales.store(planned);
        var ballot = sales.recordsOf(id).ballot();

        ballot.storeLots(List.of(lot.passedOver()));
        ballot.storeLots(List.of(lot));

        assertThat(ballot.lots(id, "", 2)).containsExactly(lot);
    }

    private static Instant at(int minutes) {
        return NOON.plus(Duration.ofMinutes(minutes));
    }
}

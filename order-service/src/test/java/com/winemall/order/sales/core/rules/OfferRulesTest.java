package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.ID;
import static com.winemall.order.sales.core.rules.StoredSale.KIM;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.STAFF;
import static com.winemall.order.sales.core.sale.SaleStatus.ALLOTTING;
import static com.winemall.order.sales.core.sale.SaleStatus.CLOSING;
import static com.winemall.order.sales.core.sale.SaleStatus.OPEN;
import static com.winemall.order.sales.core.sale.SaleStatus.RETURNING;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OfferRulesTest {

    private static final SalePlan RED = wine(1);
    private static final SalePlan WHITE = wine(2);
    private static final SalePlan SWEET = wine(3);

    private StoredSale stored;
    private LockedOffer offer;

    @Test
    void a_wine_keeps_its_item_when_an_earlier_one_is_removed() {
        plan(SaleKind.RELEASE, RED, WHITE, SWEET);
        var white = offer.items().get(1);
        var sweet = offer.items().get(2);

        assertThat(replan(RED, SWEET)).isEmpty();

        assertThat(offer.current().items()).extracting(Sale::id).containsExactly(ID, sweet.id);
        assertThat(sweet.item).isEqualTo(new Sale.Item(ID, 1));
        assertThat(white.status).isEqualTo(RETURNING);
        assertThat(Offer.of(offer.toStore().stream().map(LockedSale::current).toList()))
                .extracting(Offer::isRemovedItem)
                .containsExactly(true, false);
    }

    @Test
    void both_items_announce_that_they_have_exchanged_their_wines() {
        plan(SaleKind.RELEASE, RED, WHITE);
        var other = offer.items().getLast();

        assertThat(replan(WHITE, RED)).isEmpty();

        var first = (EarmarkStock) offer.first().effects.commands().getLast();
        var second = (EarmarkStock) other.effects.commands().getLast();
        assertThat(offer.items()).extracting(it -> it.plan).containsExactly(WHITE, RED);
        assertThat(List.of(first.swap(), second.swap()))
                .containsOnly(new EarmarkSwap(ID, first.version(), RED.productId(), other.id));
    }

    @Test
    void the_item_whose_wine_becomes_the_only_one_hands_over_its_units() {
        plan(SaleKind.RELEASE, RED, WHITE);
        var other = offer.items().getLast();

        assertThat(replan(WHITE)).isEmpty();

        var first = (EarmarkStock) offer.first().effects.commands().getLast();
        assertThat(((ReturnAllotment) other.effects.commands().getLast()).swap())
                .isEqualTo(new EarmarkSwap(ID, first.version(), RED.productId(), other.id));
    }

    @Test
    void a_wine_that_is_to_get_the_leftover_of_an_allocation_stays() {
        plan(SaleKind.RELEASE, RED, WHITE);
        stored.isTargetRelease = true;

        assertThat(replan(SWEET, WHITE)).contains(new SaleRejection.IsTargetRelease());
        assertThat(offer.rules().delete(STAFF)).contains(new SaleRejection.IsTargetRelease());
        assertThat(replan(RED)).contains(new SaleRejection.IsTargetRelease());
    }

    @Test
    void no_wine_gets_a_new_end_while_one_waits_for_more_units() {
        open(SaleKind.RELEASE);

        assertThat(replan(longer(RED), longer(WHITE).withQuantity(9))).isEmpty();

        assertThat(offer.items()).extracting(it -> it.plan).containsExactly(RED, WHITE);
        assertThat(offer.items()).extracting(it -> it.growsTo).containsExactly(null, 9);
        assertThat(replan(RED)).containsInstanceOf(SaleRejection.WrongStatus.class);
    }

    @Test
    void a_wine_that_was_cancelled_follows_the_times_of_the_others() {
        open(SaleKind.ALLOCATION);

        offer.rules().cancel(ID, "Corked.");

        assertThat(offer.first().plan).isEqualTo(RED);
        assertThat(offer.current().leading().status()).isEqualTo(OPEN);
        assertThat(offer.current().cancellationMessage()).isNull();
        assertThat(replan(RED.withQuantity(1), WHITE))
                .containsInstanceOf(SaleRejection.WrongStatus.class);
        assertThat(replan(longer(RED), longer(WHITE))).isEmpty();
        assertThat(offer.first().plan).isEqualTo(longer(RED));
        offer.rules().close();
        assertThat(offer.first().plan.endsAt()).isEqualTo(NOON);
        assertThat(offer.current().leading().cancellation()).isNull();
    }

    @Test
    void a_release_ends_with_its_last_open_wine() {
        plan(SaleKind.RELEASE, RED, WHITE);
        offer.rules().open();
        allot(offer.first());
        assertThat(offer.items()).extracting(it -> it.status).containsExactly(OPEN, ALLOTTING);

        offer.rules().cancel(ID, "Corked.");

        assertThat(offer.items()).extracting(it -> it.status).containsExactly(CLOSING, RETURNING);
        assertThat(offer.rules().open()).containsInstanceOf(SaleRejection.WrongStatus.class);
    }

    @Test
    void a_customer_of_two_wines_is_notified_once_that_the_offer_is_cancelled() {
        open(SaleKind.ALLOCATION);
        stored.participants.add(KIM);

        offer.rules().cancel("Corked.");
        for (int step = 0; step < 4; step++) {
            offer.handleDue();
        }

        assertThat(offer.current().cancellationMessage()).isEqualTo("Corked.");
        assertThat(offer.items()).allMatch(it -> it.cancellation.isFinished());
        assertThat(offer.items().stream().flatMap(it -> it.effects.notices().stream()))
                .containsExactly(
                        new SaleNotice.SaleCancelled(ID, KIM, 0, "Noon", "Corked.", NOON, null));
    }

    @Test
    void a_wine_without_bottles_follows_an_earlier_start_of_its_allocation() {
        var late = NOON.plusSeconds(20);
        var early = NOON.plusSeconds(10);
        plan(SaleKind.ALLOCATION, RED.between(late, END), WHITE.between(late, END));
        offer.items().getLast().allotment().requestUnits();
        allot(offer.items().getLast());
        assertThat(offer.items())
                .extracting(it -> it.status)
                .containsExactly(SaleStatus.SCHEDULED, OPEN);

        assertThat(replan(RED.between(early, END), WHITE.between(early, END))).isEmpty();

        assertThat(offer.items()).extracting(it -> it.opensAt).containsOnly(early);
    }

    @Test
    void a_wine_does_not_get_the_shares_of_the_first_one() {
        plan(SaleKind.ALLOCATION, RED, WHITE);
        var list = new NewAllocationList(new LinkedHashMap<>(Map.of(KIM, List.of(3, 1))));
        assertThat(list.applyTo(offer, STAFF)).isEmpty();

        assertThat(replan(WHITE, RED)).containsInstanceOf(SaleRejection.WrongStatus.class);
        assertThat(replan(WHITE)).containsInstanceOf(SaleRejection.WrongStatus.class);

        assertThat(new NewAllocationList(new LinkedHashMap<>()).applyTo(offer, STAFF)).isEmpty();
        assertThat(replan(WHITE)).isEmpty();
    }

    @Test
    void an_item_is_found_by_its_place_its_id_and_its_wine() {
        plan(SaleKind.RELEASE, RED, WHITE);
        var white = offer.items().getLast().current();
        var read = new Offer(offer.current().items().reversed());

        assertThat(read.id()).isEqualTo(ID);
        assertThat(read.itemAt(1)).isEqualTo(white);
        assertThat(read.item(white.id())).isEqualTo(white);
        assertThat(read.item(WHITE.productId())).contains(white);
        assertThat(read.item(SWEET.productId())).isEmpty();
    }

    @Test
    void a_stranger_learns_of_having_no_share_only_after_the_offers_or_the_end() {
        plan(SaleKind.ALLOCATION, RED, WHITE);
        assertThat(offer.current().rejectionWithoutShare(NOON))
                .isEqualTo(new SaleRejection.NotOpen(NOON));
        assertThat(offer.current().rejectionWithoutShare(END))
                .isEqualTo(new SaleRejection.NoShare());

        var open = new Offer(List.of(StoredSale.open(SaleKind.ALLOCATION).sale));
        assertThat(open.rejectionWithoutShare(NOON)).isEqualTo(new SaleRejection.NoShare());
    }

    @Test
    void an_open_wine_stands_for_the_offer_and_else_one_that_has_not_ended() {
        plan(SaleKind.ALLOCATION, RED, WHITE, SWEET);
        offer.first().close();
        assertThat(offer.current().leading().item().position()).isEqualTo(1);

        offer.rules().open();
        allot(offer.items().getLast());
        assertThat(offer.current().leading().item().position()).isEqualTo(2);
    }

    @Test
    void a_change_that_a_later_wine_rejects_is_rejected_for_the_offer() {
        open(SaleKind.RELEASE);
        stored.takenFromPool = 4;

        assertThat(replan(RED, WHITE.withQuantity(3)))
                .contains(new SaleRejection.LessThanPromised(4));
        assertThat(replan(RED.withQuantity(9), WHITE.pricedAt(1)))
                .containsInstanceOf(SaleRejection.WrongStatus.class);
        assertThat(offer.first().growsTo).isNull();
    }

    @Test
    void the_only_wine_of_a_release_can_be_replaced_although_it_is_to_get_a_leftover() {
        plan(SaleKind.RELEASE, RED);
        stored.isTargetRelease = true;

        assertThat(replan(WHITE)).isEmpty();
    }

    @Test
    void only_a_further_wine_names_its_offer_when_it_requests_units() {
        plan(SaleKind.RELEASE, RED, WHITE);

        assertThat(offer.items())
                .map(it -> ((AllotStock) it.requesting().allotStock()).offerId())
                .containsExactly(null, ID);
    }

    private void plan(SaleKind kind, SalePlan... wines) {
        stored = StoredSale.planned(kind).at(NOON);
        offer = new LockedOffer(new Offer(List.of(stored.sale)), _ -> stored, stored.context());
        assertThat(replan(wines)).isEmpty();
    }

    private void open(SaleKind kind) {
        plan(kind, RED, WHITE);
        assertThat(offer.rules().open()).isEmpty();
        offer.items().forEach(OfferRulesTest::allot);
    }

    private static void allot(LockedSale item) {
        var requested = item.requesting().allotStock().commandId();
        item.allotment()
                .apply(new StockAllotted(requested, item.id, 5, PRICE, StoredSale.TITLE, null));
    }

    private Optional<SaleRejection> replan(SalePlan... wines) {
        return offer.rules().replan(List.of(wines), _ -> Leftover.FOR_SALE, STAFF);
    }

    private static SalePlan wine(int number) {
        return StoredSale.plan(5)
                .forWine(new ProductId(new UUID(2, number)), 5, PRICE, 1, List.of());
    }

    private static SalePlan longer(SalePlan plan) {
        return plan.between(NOON, END.plusSeconds(60));
    }
}

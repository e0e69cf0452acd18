package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.rules.StoredSale.END;
import static com.winemall.order.sales.core.rules.StoredSale.KIM;
import static com.winemall.order.sales.core.rules.StoredSale.LEE;
import static com.winemall.order.sales.core.rules.StoredSale.NOON;
import static com.winemall.order.sales.core.rules.StoredSale.PRICE;
import static com.winemall.order.sales.core.rules.StoredSale.STAFF;
import static com.winemall.order.sales.core.rules.StoredSale.TITLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice.AllocationEnding;
import com.winemall.contracts.order.SaleNotice.AllocationOffered;
import com.winemall.contracts.order.SaleNotice.AllocationWithdrawn;
import com.winemall.contracts.order.SaleNotice.OfferedShare;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.order.sales.core.shares.LockedShare;
import com.winemall.order.sales.core.shares.LockedShares;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// An allocation of two wines with five units each, and a minimum of three bottles.
class SeveralSharesTest {

    private static final SaleId RED = StoredSale.ID;
    private static final SaleId WHITE = new SaleId(new UUID(1, 2));

    /// The first item also has the time, and gets the emails.
    private final StoredSale red = item(RED, 0).at(NOON);

    private final StoredSale white = item(WHITE, 1);

    SeveralSharesTest() {
        change(offer -> offer.items().forEach(LockedSale::schedule));
        list(List.of(2, 2), List.of(0, 1));
    }

    @Test
    void the_offers_wait_for_the_reply_about_each_wine_and_name_all() {
        allot(RED);
        assertThat(red.notices).isEmpty();
        allot(WHITE);

        assertThat(red.notices)
                .containsExactly(
                        new AllocationOffered(
                                RED,
                                KIM,
                                1,
                                "Noon",
                                List.of(share(RED, 2), share(WHITE, 2)),
                                3,
                                END,
                                NOON,
                                null),
                        new AllocationOffered(
                                RED,
                                LEE,
                                2,
                                "Noon",
                                List.of(share(RED, 0), share(WHITE, 1)),
                                null,
                                END,
                                NOON,
                                null));
    }

    @Test
    void a_wine_that_lacks_bottles_joins_later() {
        earmark(RED, 4);
        allot(WHITE);
        var early = take(KIM, Map.of(RED, 1, WHITE, 2));
        allot(RED);

        assertThat(early)
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.MoreThanTheShare(wine(RED), 0)));
        assertThat(red.notices)
                .map(it -> ((AllocationOffered) it).shares().size())
                .containsExactly(1, 1, 2, 2);
    }

    @Test
    void one_order_has_a_line_for_each_wine_and_is_repeated_only_as_a_whole() {
        open();

        var placed = take(KIM, Map.of(RED, 1, WHITE, 2));

        assertThat(take(KIM, Map.of(RED, 1, WHITE, 2))).isEqualTo(placed);
        assertThat(take(KIM, Map.of(RED, 1)))
                .isEqualTo(new AllocationOrderResult.Rejected(new SaleRejection.KeyReused()));
        assertThat(red.orders)
                .map(it -> it.lines())
                .containsExactly(List.of(red.sale.line(1), white.sale.line(2)));
        assertThat(white.orders).isEmpty();
        assertThat(white.balances().remaining(KIM)).isZero();
    }

    @Test
    void the_minimum_yields_to_a_small_share_and_to_a_wine_that_was_cancelled() {
        open();
        assertThat(take(KIM, Map.of(WHITE, 2)))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.FewerThanTheMinimum(3)));
        assertThat(take(LEE, Map.of(WHITE, 1))).isInstanceOf(AllocationOrderResult.Placed.class);

        change(offer -> offer.rules().cancel(RED, "Corked."));

        assertThat(take(KIM, Map.of(WHITE, 1)))
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.FewerThanTheMinimum(2)));
        assertThat(take(KIM, Map.of(WHITE, 2))).isInstanceOf(AllocationOrderResult.Placed.class);
    }

    @Test
    void the_minimum_does_not_yield_to_an_earlier_order_that_could_be_cancelled() {
        open();
        take(KIM, Map.of(RED, 1, WHITE, 2));
        List.of(red, white)
                .forEach(it ->
                        it.states.put(red.orders.getFirst().id(), AllocationOrder.State.PAID));

        AllocationOrderResult second = changeShare(KIM, it -> it.take(Map.of(RED, 1), "second"));

        assertThat(second)
                .isEqualTo(
                        new AllocationOrderResult.Rejected(
                                new SaleRejection.FewerThanTheMinimum(3)));
    }

    @Test
    void an_offer_that_is_sent_again_after_an_order_names_the_whole_minimum() {
        open();
        take(KIM, Map.of(RED, 1, WHITE, 2));

        list(List.of(3, 2), List.of(0, 1));

        assertThat(red.notices)
                .map(it -> ((AllocationOffered) it).minimumBottles())
                .containsExactly(3);
    }

    @Test
    void a_case_counts_as_its_bottles() {
        red.packSize = 3;
        open();

        assertThat(take(KIM, Map.of(WHITE, 1))).isInstanceOf(AllocationOrderResult.Placed.class);
    }

    @Test
    void a_list_with_too_many_units_of_one_wine_changes_no_share() {
        open();

        list(List.of(1, 5), List.of(1, 1));

        assertThat(red.shares.get(KIM).quantity()).isEqualTo(2);
        assertThat(red.notices).isEmpty();
    }

    @Test
    void the_column_of_a_wine_that_was_cancelled_is_ignored() {
        open();
        change(offer -> offer.rules().cancel(RED, "Corked."));

        list(List.of(9, 3), List.of(9, 1));

        assertThat(red.notices)
                .map(it -> ((AllocationOffered) it).shares())
                .containsExactly(List.of(share(WHITE, 3)));
    }

    @Test
    void one_reminder_goes_to_those_who_have_neither_ordered_nor_declined_everything() {
        list(List.of(2, 2), List.of(3, 1));
        open();
        take(LEE, Map.of(RED, 3));
        changeShare(KIM, it -> it.declineItem(RED));
        var half = NOON.plusSeconds(1_800);

        red.at(half);
        change(LockedOffer::handleDue);
        change(LockedOffer::handleDue);
        change(LockedOffer::handleDue);

        assertThat(red.notices)
                .containsExactly(
                        new AllocationEnding(
                                RED,
                                KIM,
                                3,
                                "Noon",
                                List.of(share(RED, 2), share(WHITE, 2)),
                                3,
                                END,
                                half));
    }

    @Test
    void a_holiday_moves_the_end_of_all_wines_once_even_of_one_that_joins_later() {
        earmark(RED, 4);
        allot(WHITE);
        var days = Duration.ofDays(5);
        red.closedDays = new ClosedDays(List.of(ClosedDays.Period.holiday(NOON, NOON.plus(days))));

        change(offer -> offer.item(WHITE).skipClosedDays());
        red.at(END);
        allot(RED);

        assertThat(List.of(red, white))
                .map(it -> it.sale.plan().endsAt())
                .containsOnly(END.plus(days));
    }

    @Test
    void an_early_end_is_one_email_that_names_no_wine() {
        open();
        changeShare(LEE, LockedShare::decline);

        change(offer -> offer.rules().close());

        assertThat(red.notices)
                .containsExactly(new AllocationWithdrawn(RED, KIM, 3, "Noon", NOON, null));
    }

    private static StoredSale item(SaleId id, int position) {
        var stored = StoredSale.planned(SaleKind.ALLOCATION);
        var plan =
                new SalePlan(
                        "Noon",
                        wine(id),
                        5,
                        PRICE,
                        NOON,
                        END,
                        1,
                        false,
                        null,
                        List.of(),
                        null,
                        Safeguards.NONE,
                        null,
                        List.of(),
                        3,
                        null);
        stored.sale =
                Sale.planned(
                        id,
                        new Sale.Item(RED, position),
                        SaleKind.ALLOCATION,
                        plan,
                        Leftover.FOR_SALE,
                        NOON);
        return stored;
    }

    private static ProductId wine(SaleId item) {
        return new ProductId(item.value());
    }

    private static OfferedShare share(SaleId item, int quantity) {
        return new OfferedShare(wine(item), TITLE, quantity, PRICE, null, null);
    }

    private void open() {
        allot(RED);
        allot(WHITE);
        red.notices.clear();
    }

    private void earmark(SaleId id, int units) {
        var reply = new StockEarmarked(stored(id).last(EarmarkStock.class).commandId(), id, units);
        change(offer -> offer.item(id).allotment().apply(reply));
    }

    private void allot(SaleId id) {
        earmark(id, 5);
        var reply =
                new StockAllotted(
                        stored(id).last(AllotStock.class).commandId(), id, 5, PRICE, TITLE, null);
        change(offer -> offer.item(id).allotment().apply(reply));
    }

    private void list(List<Integer> ofKim, List<Integer> ofLee) {
        var list = new NewAllocationList(new TreeMap<>(Map.of(KIM, ofKim, LEE, ofLee)));
        change(offer -> list.applyTo(offer, STAFF));
    }

    private AllocationOrderResult take(CustomerId customer, Map<SaleId, Integer> quantities) {
        return changeShare(customer, it -> it.take(quantities, "key"));
    }

    private <R> R changeShare(CustomerId customer, Function<LockedShare, R> rule) {
        var shares =
                new LockedShares(offer(), id -> stored(id).balancesOf(customer), red.context());
        var result = rule.apply(shares.of(customer));
        List.of(red, white).forEach(it -> it.store(shares.effectsOf(it.sale)));
        return result;
    }

    private void change(Consumer<LockedOffer> rule) {
        var offer = new LockedOffer(offer(), this::stored, red.context());
        rule.accept(offer);
        offer.finish();
        for (var item : offer.items()) {
            stored(item.id).sale = item.current();
            stored(item.id).store(item.effects());
        }
    }

    private Offer offer() {
        return new Offer(List.of(red.sale, white.sale));
    }

    private StoredSale stored(SaleId id) {
        return id.equals(RED) ? red : white;
    }
}

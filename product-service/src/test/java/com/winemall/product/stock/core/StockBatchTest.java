package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StockBatchTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant WAIT_UNTIL = NOON.plus(Duration.ofDays(1));

    private static final ProductId ALMAVIVA = new ProductId(new UUID(0, 1));
    private static final ProductId BAROLO = new ProductId(new UUID(0, 2));
    private static final ProductId NO_SUCH_WINE = new ProductId(new UUID(0, 9));

    private final InMemoryStocks stocks = new InMemoryStocks();

    private Instant now = NOON;

    // Reserving.

    @Test
    void reserved_units_are_no_longer_for_sale() {
        stocks.put(ALMAVIVA, 5);

        var reply = reserve(order(1), units(ALMAVIVA, 4));

        assertThat(reply).isEqualTo(reserved(order(1), line(ALMAVIVA, 4)));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void a_reservation_delivered_twice_takes_the_units_once_and_gets_the_same_reply() {
        stocks.put(ALMAVIVA, 5);
        var first = reserve(order(1), units(ALMAVIVA, 4));
        now = NOON.plusSeconds(30);

        var second = reserve(order(1), units(ALMAVIVA, 4));

        assertThat(second).isEqualTo(first);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void more_units_than_available_are_rejected_with_the_available_number() {
        stocks.put(ALMAVIVA, 1);

        var reply = reserve(order(1), units(ALMAVIVA, 2));

        assertThat(reply).isEqualTo(stockOut(order(1), shortage(ALMAVIVA, 2, 1)));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void an_agreed_price_replaces_the_list_price_and_does_not_overtake_backorders() {
        stocks.put(ALMAVIVA, 1);
        var agreed = new OrderLine(ALMAVIVA, 1, 9_000L);

        assertThat(reserve(order(1), agreed))
                .isEqualTo(
                        reserved(
                                order(1),
                                new PricedLine(
                                        ALMAVIVA,
                                        LocalizedText.of(
                                                InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                                        9_000,
                                        1)));
        waitFor(order(2), units(ALMAVIVA, 2));
        receive(ALMAVIVA, 1);
        assertThat(reserve(order(3), agreed)).isInstanceOf(StockRejected.class);
    }

    @Test
    void a_duplicate_command_is_rejected_again_although_units_have_arrived() {
        stocks.put(ALMAVIVA, 1);
        var first = reserve(order(1), units(ALMAVIVA, 2));
        receive(ALMAVIVA, 10);

        assertThat(reserve(order(1), units(ALMAVIVA, 2))).isEqualTo(first);
    }

    @Test
    void all_lines_are_held_or_none() {
        stocks.put(ALMAVIVA, 5);
        stocks.put(BAROLO, 1);

        var reply = reserve(order(1), units(ALMAVIVA, 2), units(BAROLO, 2));

        assertThat(reply).isEqualTo(stockOut(order(1), shortage(BAROLO, 2, 1)));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
    }

    @Test
    void two_lines_of_one_wine_are_counted_together() {
        stocks.put(ALMAVIVA, 5);

        assertThat(reserve(order(1), units(ALMAVIVA, 3), units(ALMAVIVA, 3)))
                .isEqualTo(stockOut(order(1), shortage(ALMAVIVA, 6, 5)));
        assertThat(reserve(order(2), units(ALMAVIVA, 3), units(ALMAVIVA, 2)))
                .isEqualTo(reserved(order(2), line(ALMAVIVA, 5)));
    }

    @Test
    void an_order_with_an_unknown_wine_is_rejected_without_an_effect() {
        stocks.put(ALMAVIVA, 5);

        var reply = reserve(order(1), units(ALMAVIVA, 1), units(NO_SUCH_WINE, 1));

        assertThat(reply)
                .isEqualTo(
                        new StockRejected(
                                reserveId(order(1)),
                                order(1),
                                CancelReason.PRODUCT_NOT_FOUND,
                                List.of(new Shortage(NO_SUCH_WINE, null, 1, 0))));
        assertThat(reserve(order(1), units(ALMAVIVA, 1), units(NO_SUCH_WINE, 1))).isEqualTo(reply);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
    }

    @Test
    void the_orders_of_a_poll_are_served_in_order_until_the_stock_is_used_up() {
        stocks.put(ALMAVIVA, 3);

        var replies =
                stocks.inOneTransaction(
                        now,
                        batch ->
                                List.of(1, 2, 3, 4, 5).stream()
                                        .map(i ->
                                                batch.handle(
                                                        reserveCommand(
                                                                order(i),
                                                                WhenOutOfStock.CANCEL,
                                                                units(ALMAVIVA, 1))))
                                        .toList());

        assertThat(replies.subList(0, 3)).allMatch(StockReserved.class::isInstance);
        assertThat(replies.subList(3, 5)).allMatch(StockRejected.class::isInstance);
    }

    // Releasing, committing, returning.

    @Test
    void released_units_are_for_sale_again_once() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));

        release(order(1), units(ALMAVIVA, 4));
        release(order(1), units(ALMAVIVA, 4));

        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
    }

    @Test
    void a_reservation_after_its_release_is_rejected() {
        stocks.put(ALMAVIVA, 5);

        assertThat(release(order(1), units(ALMAVIVA, 4)))
                .isEqualTo(new StockReleased(releaseId(order(1)), order(1)));

        assertThat(reserve(order(1), units(ALMAVIVA, 4))).isInstanceOf(StockRejected.class);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
    }

    @Test
    void committed_units_leave_the_stock_once_and_are_in_the_ledger_once() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));

        var first = commit(order(1), units(ALMAVIVA, 4));
        var second = commit(order(1), units(ALMAVIVA, 4));

        assertThat(first).isEqualTo(new StockCommitted(commitId(order(1)), order(1)));
        assertThat(second).isEqualTo(first);
        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(1);
        assertThat(stocks.stock(ALMAVIVA).held()).isZero();
        assertThat(stocks.movements())
                .containsExactly(
                        new StockMovement(
                                ALMAVIVA, StockMovement.Kind.SOLD, -4, order(1).toString()));
    }

    @Test
    void missing_and_released_holds_cannot_be_committed() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));
        release(order(1), units(ALMAVIVA, 4));

        assertThat(commit(order(1), units(ALMAVIVA, 4)))
                .isEqualTo(new StockCommitRejected(commitId(order(1)), order(1)));
        assertThat(commit(order(2), units(ALMAVIVA, 4)))
                .isEqualTo(new StockCommitRejected(commitId(order(2)), order(2)));
        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(5);
    }

    @Test
    void sold_units_are_not_released() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));
        commit(order(1), units(ALMAVIVA, 4));

        assertThatThrownBy(() -> release(order(1), units(ALMAVIVA, 4)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("already sold");
    }

    @Test
    void returned_units_are_for_sale_and_a_later_release_does_nothing() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));
        commit(order(1), units(ALMAVIVA, 4));

        assertThat(returnStock(order(1), units(ALMAVIVA, 4)))
                .isEqualTo(new StockReturned(returnId(order(1)), order(1)));
        returnStock(order(1), units(ALMAVIVA, 4));
        release(order(1), units(ALMAVIVA, 4));

        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
        assertThat(stocks.movements()).hasSize(2);
    }

    @Test
    void a_commit_after_its_return_is_rejected() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));

        returnStock(order(1), units(ALMAVIVA, 4));

        assertThat(commit(order(1), units(ALMAVIVA, 4))).isInstanceOf(StockCommitRejected.class);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
    }

    // Correcting, and taking off sale.

    @Test
    void free_units_are_written_off_and_held_ones_are_not() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 3));

        assertThat(correct(ALMAVIVA, -3)).isFalse();
        assertThat(correct(ALMAVIVA, -2)).isTrue();

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(3);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(3);
        assertThat(stocks.events()).containsExactly(depleted(1, NOON));
        assertThat(stocks.movements())
                .containsExactly(
                        new StockMovement(
                                ALMAVIVA, StockMovement.Kind.CORRECTED, -2, "count -2", "broken"));
    }

    @Test
    void units_that_were_found_go_to_the_backorders_first() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 2));

        correct(ALMAVIVA, 3);

        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(1));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void a_wine_off_sale_rejects_new_orders_and_keeps_existing_ones() {
        stocks.put(ALMAVIVA, 5);
        stocks.put(BAROLO, 5);
        reserve(order(1), units(ALMAVIVA, 2));

        setForSale(ALMAVIVA, false);

        var rejected =
                new StockRejected(
                        reserveId(order(2)),
                        order(2),
                        CancelReason.PRODUCT_NOT_FOUND,
                        List.of(shortage(ALMAVIVA, 1, 0)));
        assertThat(reserve(order(2), units(ALMAVIVA, 1), units(BAROLO, 1))).isEqualTo(rejected);
        assertThat(waitFor(order(3), units(ALMAVIVA, 1))).isInstanceOf(StockRejected.class);
        assertThat(commit(order(1), units(ALMAVIVA, 2))).isInstanceOf(StockCommitted.class);
        assertThat(stocks.stock(ALMAVIVA).available()).isZero();

        setForSale(ALMAVIVA, true);
        assertThat(reserve(order(4), units(ALMAVIVA, 3))).isInstanceOf(StockReserved.class);
        assertThat(stocks.events())
                .containsExactly(depleted(1, NOON), replenished(2, 3, NOON), depleted(3, NOON));
    }

    @Test
    void a_request_at_an_agreed_price_gets_free_units_of_a_wine_off_sale() {
        stocks.put(ALMAVIVA, 3);
        setForSale(ALMAVIVA, false);
        var request = new OrderLine(ALMAVIVA, 2, 9_000L);

        assertThat(reserve(order(1), request)).isInstanceOf(StockReserved.class);
        assertThat(reserve(order(2), request))
                .isInstanceOfSatisfying(
                        StockRejected.class,
                        it -> assertThat(it.reason()).isEqualTo(CancelReason.STOCK_OUT));
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(2);
    }

    @Test
    void the_backorder_queue_of_a_wine_off_sale_is_served() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 1));
        setForSale(ALMAVIVA, false);

        receive(ALMAVIVA, 2);

        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(1));
        assertThat(stocks.events()).isEmpty();
    }

    // The end of a hold.

    @Test
    void a_hold_lasts_until_the_saga_ends_it() {
        stocks.put(ALMAVIVA, 5);
        reserve(order(1), units(ALMAVIVA, 4));

        now = NOON.plus(Duration.ofDays(365));

        assertThat(reserve(order(2), units(ALMAVIVA, 4))).isInstanceOf(StockRejected.class);
        assertThat(commit(order(1), units(ALMAVIVA, 4))).isInstanceOf(StockCommitted.class);
    }

    // The backorder queue.

    @Test
    void backorders_wait_in_the_order_of_arrival() {
        stocks.put(ALMAVIVA, 0);

        assertThat(waitFor(order(1), units(ALMAVIVA, 2))).isEqualTo(awaited(order(1), 1));
        assertThat(waitFor(order(2), units(ALMAVIVA, 1))).isEqualTo(awaited(order(2), 2));
        assertThat(waitFor(order(1), units(ALMAVIVA, 2)))
                .as("asked again")
                .isEqualTo(awaited(order(1), 1));
    }

    @Test
    void units_that_were_free_when_a_backorder_joined_stay_for_sale() {
        stocks.put(ALMAVIVA, 10);

        assertThat(waitFor(order(1), units(ALMAVIVA, 999))).isEqualTo(awaited(order(1), 1));

        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(10);
        assertThat(stocks.events()).isEmpty();
        assertThat(reserve(order(2), units(ALMAVIVA, 4))).isInstanceOf(StockReserved.class);
        assertThat(waitFor(order(3), units(ALMAVIVA, 5))).isInstanceOf(StockReserved.class);
        assertThat(reserve(order(4), units(ALMAVIVA, 2)))
                .isEqualTo(stockOut(order(4), shortage(ALMAVIVA, 2, 1)));
    }

    @Test
    void units_that_come_later_are_kept_for_the_backorders_and_the_others_stay_for_sale() {
        stocks.put(ALMAVIVA, 3);
        waitFor(order(1), units(ALMAVIVA, 6));

        receive(ALMAVIVA, 2);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(3);
        reserve(order(2), units(ALMAVIVA, 1));
        release(order(2), units(ALMAVIVA, 1));
        assertThat(stocks.stock(ALMAVIVA).available()).as("one came back").isEqualTo(2);
        receive(ALMAVIVA, 2);

        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(1));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void returned_units_are_kept_for_the_first_backorder_until_there_are_enough() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 3));
        waitFor(order(2), units(ALMAVIVA, 1));

        receive(ALMAVIVA, 2);

        assertThat(stocks.announcements()).isEmpty();
        assertThat(stocks.stock(ALMAVIVA).available()).as("for a newcomer").isZero();
        assertThat(reserve(order(3), units(ALMAVIVA, 1))).isInstanceOf(StockRejected.class);
    }

    @Test
    void the_backorders_are_filled_in_order_and_the_rest_is_for_sale() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 3));
        waitFor(order(2), units(ALMAVIVA, 1));
        now = NOON.plusSeconds(60);

        receive(ALMAVIVA, 6);

        assertThat(stocks.announcements())
                .containsExactly(
                        new StockReserved(
                                reserveId(order(1)),
                                order(1),
                                List.of(line(ALMAVIVA, 3)),
                                true,
                                null),
                        new StockReserved(
                                reserveId(order(2)),
                                order(2),
                                List.of(line(ALMAVIVA, 1)),
                                true,
                                null));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(2);
    }

    @Test
    void released_units_go_to_the_backorders_before_new_orders_of_the_same_poll() {
        stocks.put(ALMAVIVA, 1);
        reserve(order(1), units(ALMAVIVA, 1));
        waitFor(order(2), units(ALMAVIVA, 1));

        var replies =
                stocks.inOneTransaction(
                        now,
                        batch ->
                                List.of(
                                        batch.handle(
                                                new ReleaseStock(
                                                        releaseId(order(1)),
                                                        order(1),
                                                        List.of(units(ALMAVIVA, 1)))),
                                        batch.handle(
                                                reserveCommand(
                                                        order(3),
                                                        WhenOutOfStock.CANCEL,
                                                        units(ALMAVIVA, 1)))));

        assertThat(replies.get(1)).isInstanceOf(StockRejected.class);
        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(2));
    }

    @Test
    void an_order_that_leaves_the_backorder_queue_does_not_block_the_others() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 3));
        waitFor(order(2), units(ALMAVIVA, 1));
        receive(ALMAVIVA, 1);

        release(order(1), units(ALMAVIVA, 3));

        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(2));
        assertThat(stocks.stock(ALMAVIVA).waiting()).isZero();
    }

    @Test
    void an_expired_wait_ends_without_units() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 1));
        now = WAIT_UNTIL;

        receive(ALMAVIVA, 1);

        assertThat(stocks.announcements())
                .containsExactly(
                        new StockRejected(
                                reserveId(order(1)),
                                order(1),
                                CancelReason.WAIT_EXPIRED,
                                List.of(shortage(ALMAVIVA, 1, 0))));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void a_duplicate_command_after_an_expired_wait_gets_the_same_reply() {
        stocks.put(ALMAVIVA, 1);
        reserve(order(1), units(ALMAVIVA, 1));
        waitFor(order(2), units(ALMAVIVA, 1));
        now = WAIT_UNTIL;

        var reply = waitFor(order(2), units(ALMAVIVA, 1));

        assertThat(reply).isEqualTo(stocks.announcements().getFirst());
    }

    @Test
    void a_duplicate_command_of_a_served_order_gets_the_same_reply() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 1));
        receive(ALMAVIVA, 1);

        assertThat(waitFor(order(1), units(ALMAVIVA, 1)))
                .isEqualTo(stocks.announcements().getFirst());
    }

    // Events.

    @Test
    void the_first_available_units_are_announced_whatever_their_origin() {
        stocks.put(ALMAVIVA, 1);
        reserve(order(1), units(ALMAVIVA, 1));
        release(order(1), units(ALMAVIVA, 1));
        reserve(order(2), units(ALMAVIVA, 1));
        commit(order(2), units(ALMAVIVA, 1));
        returnStock(order(2), units(ALMAVIVA, 1));
        reserve(order(3), units(ALMAVIVA, 1));
        release(order(3), units(ALMAVIVA, 1));
        reserve(order(4), units(ALMAVIVA, 1));
        receive(ALMAVIVA, 7);

        assertThat(stocks.events())
                .containsExactly(
                        depleted(1, NOON),
                        replenished(2, 1, NOON),
                        depleted(3, NOON),
                        replenished(4, 1, NOON),
                        depleted(5, NOON),
                        replenished(6, 1, now),
                        depleted(7, now),
                        replenished(8, 7, now));
    }

    @Test
    void further_available_units_are_not_announced() {
        stocks.put(ALMAVIVA, 3);
        reserve(order(1), units(ALMAVIVA, 2));

        release(order(1), units(ALMAVIVA, 2));
        receive(ALMAVIVA, 5);

        assertThat(stocks.events()).isEmpty();
    }

    @Test
    void units_reserved_again_in_the_same_transaction_are_not_announced() {
        stocks.put(ALMAVIVA, 2);
        reserve(order(1), units(ALMAVIVA, 2));

        stocks.inOneTransaction(
                now,
                batch ->
                        List.of(
                                batch.handle(
                                        new ReleaseStock(
                                                releaseId(order(1)),
                                                order(1),
                                                List.of(units(ALMAVIVA, 2)))),
                                batch.handle(
                                        reserveCommand(
                                                order(2),
                                                WhenOutOfStock.CANCEL,
                                                units(ALMAVIVA, 2)))));

        assertThat(stocks.events()).containsExactly(depleted(1, now));
    }

    @Test
    void only_units_that_the_backorder_queue_leaves_are_announced() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 2));
        waitFor(order(2), units(ALMAVIVA, 2));

        receive(ALMAVIVA, 3);
        assertThat(stocks.events()).as("one is kept for the next in the queue").isEmpty();
        receive(ALMAVIVA, 2);

        assertThat(stocks.events()).containsExactly(replenished(1, 1, now));
    }

    @Test
    void units_kept_for_the_backorders_are_announced_when_none_is_left() {
        stocks.put(ALMAVIVA, 0);
        waitFor(order(1), units(ALMAVIVA, 2));
        receive(ALMAVIVA, 1);
        assertThat(stocks.events()).isEmpty();

        release(order(1), units(ALMAVIVA, 2));

        assertThat(stocks.events()).containsExactly(replenished(1, 1, now));
    }

    @Test
    void a_duplicate_command_is_not_announced_again() {
        stocks.put(ALMAVIVA, 1);
        reserve(order(1), units(ALMAVIVA, 1));

        release(order(1), units(ALMAVIVA, 1));
        release(order(1), units(ALMAVIVA, 1));

        assertThat(stocks.events()).containsExactly(depleted(1, now), replenished(2, 1, now));
    }

    // Given, when.

    private StockReply reserve(OrderId order, OrderLine... lines) {
        return handle(reserveCommand(order, WhenOutOfStock.CANCEL, lines));
    }

    private StockReply waitFor(OrderId order, OrderLine... lines) {
        return handle(reserveCommand(order, WhenOutOfStock.BACKORDER, lines));
    }

    private StockReply release(OrderId order, OrderLine... lines) {
        return handle(new ReleaseStock(releaseId(order), order, List.of(lines)));
    }

    private StockReply commit(OrderId order, OrderLine... lines) {
        return handle(new CommitStock(commitId(order), order, List.of(lines)));
    }

    private StockReply returnStock(OrderId order, OrderLine... lines) {
        return handle(new ReturnStock(returnId(order), order, List.of(lines), null));
    }

    private StockReply handle(StockCommand command) {
        return stocks.inOneTransaction(now, batch -> List.of(batch.handle(command))).getFirst();
    }

    private void receive(ProductId wine, int quantity) {
        stocks.inOneTransaction(
                now,
                batch -> {
                    batch.receive(wine, quantity, "delivery at " + now);
                    return List.of();
                });
    }

    private boolean correct(ProductId wine, int quantity) {
        return stocks.inOneTransaction(
                        now,
                        batch ->
                                List.of(
                                        batch.correct(
                                                wine, quantity, "broken", "count " + quantity)))
                .getFirst();
    }

    private void setForSale(ProductId wine, boolean forSale) {
        stocks.inOneTransaction(
                now,
                batch -> {
                    batch.setForSale(wine, forSale);
                    return List.of();
                });
    }

    private static ReserveStock reserveCommand(
            OrderId order, WhenOutOfStock whenOutOfStock, OrderLine... lines) {
        return new ReserveStock(
                reserveId(order),
                order,
                new CustomerId(new UUID(5, 5)),
                List.of(lines),
                whenOutOfStock,
                null,
                WAIT_UNTIL,
                null);
    }

    private static OrderId order(int number) {
        return new OrderId(new UUID(1, number));
    }

    private static OrderLine units(ProductId wine, int quantity) {
        return new OrderLine(wine, quantity);
    }

    private static CommandId reserveId(OrderId order) {
        return new CommandId(order + "/reserve");
    }

    private static CommandId releaseId(OrderId order) {
        return new CommandId(order + "/release");
    }

    private static CommandId commitId(OrderId order) {
        return new CommandId(order + "/commit");
    }

    private static CommandId returnId(OrderId order) {
        return new CommandId(order + "/return");
    }

    // Then.

    private static StockReserved reserved(OrderId order, PricedLine... lines) {
        return new StockReserved(reserveId(order), order, List.of(lines), false, null);
    }

    private static StockRejected stockOut(OrderId order, Shortage... shortages) {
        return new StockRejected(
                reserveId(order), order, CancelReason.STOCK_OUT, List.of(shortages));
    }

    private static StockBackordered awaited(OrderId order, int position) {
        return new StockBackordered(
                reserveId(order),
                order,
                ALMAVIVA,
                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                position,
                WAIT_UNTIL);
    }

    private static StockDepleted depleted(long version, Instant at) {
        return new StockDepleted(ALMAVIVA, version, InMemoryStocks.NAME, at);
    }

    private static StockReplenished replenished(long version, int available, Instant at) {
        return new StockReplenished(
                ALMAVIVA,
                version,
                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                available,
                at);
    }

    private static Shortage shortage(ProductId wine, int requested, int available) {
        return new Shortage(
                wine,
                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                requested,
                available);
    }

    private static PricedLine line(ProductId wine, int quantity) {
        return new PricedLine(
                wine,
                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                InMemoryStocks.PRICE,
                quantity);
    }
}

package com.winemall.product.stock.core;

import static com.winemall.product.stock.core.StockCommands.commit;
import static com.winemall.product.stock.core.StockCommands.release;
import static com.winemall.product.stock.core.StockCommands.reserve;
import static com.winemall.product.stock.core.StockCommands.reserveOrBackorder;
import static com.winemall.product.stock.core.StockCommands.returnAllotment;
import static com.winemall.product.stock.core.StockCommands.returnStock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReserved;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllotmentTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant TOMORROW = NOON.plus(Duration.ofDays(1));

    private static final ProductId ALMAVIVA = new ProductId(new UUID(0, 1));
    private static final ProductId BAROLO = new ProductId(new UUID(0, 2));
    private static final ProductId NO_SUCH_WINE = new ProductId(new UUID(0, 9));
    private static final SaleId SALE = new SaleId(new UUID(7, 1));
    private static final SaleId OTHER_SALE = new SaleId(new UUID(7, 2));
    private static final long SALE_PRICE = 19_000;

    private final InMemoryStocks stocks = new InMemoryStocks();

    private Instant now = NOON;

    // Shrinking.

    @Test
    void broken_units_leave_the_stock_without_reaching_the_backorders() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        handle(reserveOrBackorder(order(1), null, TOMORROW, units(ALMAVIVA, 1)));

        assertThat(List.of(reduce(0, 2), reduce(0, 2), reduce(0, 1))).containsOnly(2);

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(4);
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(4);
        assertThat(stocks.announcements()).isEmpty();
        assertThat(stocks.movements())
                .extracting(StockMovement::quantity, StockMovement::reason)
                .containsExactly(tuple(-2, "broken"));
    }

    @Test
    void a_late_request_for_the_old_quantity_does_not_take_the_units_again() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        reduce(2, 0);

        assertThat(allot(SALE, ALMAVIVA, 6)).isEqualTo(allotted(SALE, 1, 6));

        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(2);
    }

    @Test
    void an_end_that_overtakes_the_write_off_does_not_sell_the_broken_units() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);

        stocks.inOneTransaction(now, batch -> List.of(batch.handle(returnAllotment(SALE, 2))));
        reduce(0, 2);

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(4);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(4);
    }

    /// @return the units that the allotment has given up so far
    private int reduce(int returned, int writtenOff) {
        var replies =
                stocks.inOneTransaction(
                        now,
                        batch ->
                                List.of(
                                        batch.handle(
                                                StockCommands.reduce(SALE, returned, writtenOff))));
        return ((AllotmentReduced) replies.getFirst()).quantity();
    }

    // Planning.

    @Test
    void a_planned_sale_has_its_units_and_opens_with_them() {
        stocks.put(ALMAVIVA, 10);

        assertThat(earmark(ALMAVIVA, 8, 1)).isEqualTo(8);

        assertThat(handle(reserve(order(1), null, units(ALMAVIVA, 3))))
                .isInstanceOf(StockRejected.class);
        assertThat(handle(reserve(order(2), SALE, units(ALMAVIVA, 1))))
                .isInstanceOf(StockRejected.class);
        assertThat(allot(OTHER_SALE, ALMAVIVA, 3)).isEqualTo(rejected(OTHER_SALE, 1, 3, 2));
        assertThat(allot(SALE, ALMAVIVA, 8)).isEqualTo(allotted(SALE, 1, 8));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(2);
    }

    @Test
    void missing_units_come_after_earlier_backorders_and_before_later_ones() {
        stocks.put(ALMAVIVA, 0);
        handle(reserveOrBackorder(order(1), null, TOMORROW, units(ALMAVIVA, 1)));
        assertThat(earmark(ALMAVIVA, 4, 1)).isZero();
        handle(reserveOrBackorder(order(2), null, TOMORROW, units(ALMAVIVA, 1)));

        receive(ALMAVIVA, 3);
        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(1));
        receive(ALMAVIVA, 4);

        assertThat(stocks.earmarkNews()).extracting(StockEarmarked::quantity).containsExactly(2, 4);
        assertThat(stocks.stock(ALMAVIVA).waiting()).isZero();
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    @Test
    void a_newer_plan_replaces_the_earmark_and_an_older_one_has_no_effect() {
        stocks.put(ALMAVIVA, 10);
        stocks.put(BAROLO, 10);
        earmark(ALMAVIVA, 8, 1);

        assertThat(earmark(ALMAVIVA, 5, 2)).isEqualTo(5);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
        assertThat(earmark(BAROLO, 6, 4)).isEqualTo(6);
        earmark(ALMAVIVA, 9, 3);

        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(10);
        assertThat(stocks.stock(BAROLO).available()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void backorders_get_nothing_when_two_wines_of_an_offer_change_places(boolean isReversed) {
        var swap = anOfferWithAllStockAndBackorders();

        deliverTwice(
                isReversed,
                new EarmarkStock(new CommandId("first"), SALE, 2, BAROLO, 2, null, swap),
                new EarmarkStock(new CommandId("other"), OTHER_SALE, 2, ALMAVIVA, 3, SALE, swap));

        assertThat(stocks.announcements()).isEmpty();
        assertThat(allot(SALE, BAROLO, 2)).isInstanceOf(StockAllotted.class);
        assertThat(allot(OTHER_SALE, ALMAVIVA, 3)).isInstanceOf(StockAllotted.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_second_wine_keeps_its_units_when_the_first_is_removed(boolean isReversed) {
        var swap = anOfferWithAllStockAndBackorders();

        deliverTwice(
                isReversed,
                new EarmarkStock(new CommandId("first"), SALE, 2, BAROLO, 2, null, swap),
                new ReturnAllotment(new CommandId("other"), OTHER_SALE, null, null, swap));

        assertThat(allot(SALE, BAROLO, 2)).isInstanceOf(StockAllotted.class);
        assertThat(stocks.stock(ALMAVIVA).available()).as("beside one backorder").isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_first_wine_keeps_its_units_when_a_new_one_is_put_before_it(boolean isReversed) {
        stocks.put(ALMAVIVA, 3);
        stocks.put(BAROLO, 2);
        earmark(ALMAVIVA, 3, 1);
        handle(reserveOrBackorder(order(1), null, TOMORROW, units(ALMAVIVA, 1)));
        var swap = new EarmarkSwap(SALE, 2, ALMAVIVA, OTHER_SALE);

        deliverTwice(
                isReversed,
                new EarmarkStock(new CommandId("first"), SALE, 2, BAROLO, 2, null, swap),
                new EarmarkStock(new CommandId("other"), OTHER_SALE, 1, ALMAVIVA, 3, SALE, swap));

        assertThat(allot(SALE, BAROLO, 2)).isInstanceOf(StockAllotted.class);
        assertThat(allot(OTHER_SALE, ALMAVIVA, 3)).isInstanceOf(StockAllotted.class);
    }

    private EarmarkSwap anOfferWithAllStockAndBackorders() {
        stocks.put(ALMAVIVA, 3);
        stocks.put(BAROLO, 2);
        earmark(ALMAVIVA, 3, 1);
        handle(StockCommands.earmark(OTHER_SALE, BAROLO, 2, 1));
        handle(reserveOrBackorder(order(1), null, TOMORROW, units(ALMAVIVA, 1)));
        handle(reserveOrBackorder(order(2), null, TOMORROW, units(BAROLO, 1)));
        return new EarmarkSwap(SALE, 2, ALMAVIVA, OTHER_SALE);
    }

    private void deliverTwice(boolean isReversed, AllotmentCommand one, AllotmentCommand other) {
        var commands = List.of(one, one, other, other, one, other);
        (isReversed ? commands.reversed() : commands).forEach(this::handle);
    }

    @Test
    void a_sale_sells_a_wine_that_is_off_sale() {
        stocks.put(ALMAVIVA, 10);
        stocks.inOneTransaction(
                now,
                batch -> {
                    batch.setForSale(ALMAVIVA, false);
                    return List.of();
                });

        assertThat(earmark(ALMAVIVA, 8, 1)).isEqualTo(8);
        assertThat(allot(SALE, ALMAVIVA, 8)).isEqualTo(allotted(SALE, 1, 8));

        assertThat(handle(reserve(order(1), SALE, units(ALMAVIVA, 1))))
                .isInstanceOf(StockReserved.class);
        assertThat(handle(reserve(order(2), null, units(ALMAVIVA, 1))))
                .isInstanceOf(StockRejected.class);
    }

    @Test
    void an_open_allotment_grows_once_by_all_that_is_requested_or_not_at_all() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 6);

        assertThat(allot(SALE, ALMAVIVA, 11, 2)).isEqualTo(rejected(SALE, 2, 11, 10));
        assertThat(allot(SALE, ALMAVIVA, 9, 3)).isEqualTo(allotted(SALE, 3, 9));
        assertThat(allot(SALE, ALMAVIVA, 9, 3)).isEqualTo(allotted(SALE, 3, 9));

        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(9);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(1);
    }

    // Allotting.

    @Test
    void allotted_units_are_held_and_no_longer_for_sale() {
        stocks.put(ALMAVIVA, 10);

        var reply = allot(SALE, ALMAVIVA, 8);

        assertThat(reply).isEqualTo(allotted(SALE, 1, 8));
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(8);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(2);
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(8);
        assertThat(handle(reserve(order(1), null, units(ALMAVIVA, 3))))
                .isInstanceOf(StockRejected.class);
    }

    @Test
    void the_volume_of_a_case_is_that_of_all_its_bottles() {
        var stock = new Stock(ALMAVIVA, InMemoryStocks.TITLE, 1, 0, 0, 0, 0, true, 0, 0, null);

        assertThat(stock.inPacksOf(3).inBottlesOf(1_500).unitMl()).isEqualTo(4_500);
    }

    @Test
    void a_sale_without_a_price_sells_at_the_list_price() {
        stocks.put(ALMAVIVA, 10);

        var reply = handle(StockCommands.allot(SALE, ALMAVIVA, 8, null, 1));

        assertThat(reply)
                .isEqualTo(
                        new StockAllotted(
                                reply.commandId(),
                                SALE,
                                8,
                                InMemoryStocks.PRICE,
                                InMemoryStocks.TITLE,
                                750));
    }

    @Test
    void more_units_than_are_for_sale_are_rejected_with_the_available_number() {
        stocks.put(ALMAVIVA, 10);
        handle(reserve(order(1), null, units(ALMAVIVA, 3)));

        var reply = allot(SALE, ALMAVIVA, 8);

        assertThat(reply).isEqualTo(rejected(SALE, 1, 8, 7));
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(3);
    }

    @Test
    void a_sale_does_not_get_units_kept_for_the_backorders() {
        stocks.put(ALMAVIVA, 3);
        handle(reserveOrBackorder(order(1), null, TOMORROW, units(ALMAVIVA, 6)));
        receive(ALMAVIVA, 2);

        assertThat(allot(SALE, ALMAVIVA, 4)).isEqualTo(rejected(SALE, 1, 4, 3));
    }

    @Test
    void nothing_can_be_allotted_of_an_unknown_wine() {
        assertThat(allot(SALE, NO_SUCH_WINE, 1)).isEqualTo(rejected(SALE, 1, 1, 0));
    }

    @Test
    void a_duplicate_request_gets_the_same_reply_and_no_more_units() {
        stocks.put(ALMAVIVA, 10);
        var first = allot(SALE, ALMAVIVA, 8);

        assertThat(allot(SALE, ALMAVIVA, 8)).isEqualTo(first);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(8);
        handle(returnAllotment(SALE));
        assertThat(allot(SALE, ALMAVIVA, 8)).as("when it is over").isEqualTo(first);
        assertThat(stocks.stock(ALMAVIVA).held()).isZero();
    }

    @Test
    void a_rejection_is_replayed_and_a_retry_is_a_new_request() {
        stocks.put(ALMAVIVA, 5);
        var rejected = allot(SALE, ALMAVIVA, 8);
        receive(ALMAVIVA, 5);

        assertThat(allot(SALE, ALMAVIVA, 8)).isEqualTo(rejected);
        assertThat(allot(SALE, ALMAVIVA, 8, 2)).isEqualTo(allotted(SALE, 2, 8));
        assertThat(allot(SALE, ALMAVIVA, 8)).as("a late one").isEqualTo(rejected);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(8);
    }

    @Test
    void a_sale_has_at_most_one_allotment() {
        stocks.put(ALMAVIVA, 20);
        allot(SALE, ALMAVIVA, 8);

        assertThat(allot(SALE, ALMAVIVA, 8, 2)).isEqualTo(allotted(SALE, 2, 8));
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(8);
    }

    // Drawing.

    @Test
    void an_order_of_a_sale_gets_units_of_the_allotment_at_its_price() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 8);

        var reply = handle(reserve(order(1), SALE, units(ALMAVIVA, 3)));

        assertThat(reply)
                .isEqualTo(
                        new StockReserved(
                                reply.commandId(),
                                order(1),
                                List.of(line(ALMAVIVA, SALE_PRICE, 3)),
                                false,
                                null));
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(5);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(8);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(2);
    }

    @Test
    void a_reservation_delivered_twice_draws_once() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 8);
        var first = handle(reserve(order(1), SALE, units(ALMAVIVA, 3)));

        assertThat(handle(reserve(order(1), SALE, units(ALMAVIVA, 3)))).isEqualTo(first);
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(5);
    }

    @Test
    void more_units_than_the_sale_has_are_rejected_although_others_are_in_stock() {
        stocks.put(ALMAVIVA, 100);
        allot(SALE, ALMAVIVA, 2);

        var reply = handle(reserve(order(1), SALE, units(ALMAVIVA, 3)));

        assertThat(reply).isEqualTo(stockOut(order(1), shortage(ALMAVIVA, 3, 2)));
    }

    @Test
    void an_order_of_a_sale_is_not_backordered() {
        stocks.put(ALMAVIVA, 100);
        allot(SALE, ALMAVIVA, 2);

        var reply = handle(reserveOrBackorder(order(1), SALE, TOMORROW, units(ALMAVIVA, 3)));

        assertThat(reply).isEqualTo(stockOut(order(1), shortage(ALMAVIVA, 3, 2)));
        assertThat(stocks.stock(ALMAVIVA).waiting()).isZero();
    }

    @Test
    void an_order_of_a_sale_gets_only_the_sales_product() {
        stocks.put(ALMAVIVA, 10);
        stocks.put(BAROLO, 10);
        allot(SALE, ALMAVIVA, 8);

        assertThat(handle(reserve(order(1), SALE, units(BAROLO, 1))))
                .isEqualTo(stockOut(order(1), shortage(BAROLO, 1, 0)));
        assertThat(handle(reserve(order(2), SALE, units(ALMAVIVA, 1), units(BAROLO, 1))))
                .isEqualTo(stockOut(order(2), shortage(BAROLO, 1, 0)));
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(8);
    }

    @Test
    void an_unknown_or_ended_sale_has_no_units() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 8);
        handle(returnAllotment(SALE));

        assertThat(handle(reserve(order(1), SALE, units(ALMAVIVA, 1))))
                .isEqualTo(stockOut(order(1), shortage(ALMAVIVA, 1, 0)));
        assertThat(handle(reserve(order(2), OTHER_SALE, units(ALMAVIVA, 1))))
                .isEqualTo(stockOut(order(2), shortage(ALMAVIVA, 1, 0)));
    }

    @Test
    void a_poll_of_orders_changes_the_allotment_once_and_not_the_stock() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 3);

        stocks.inOneTransaction(
                now,
                batch -> {
                    var replies =
                            IntStream.rangeClosed(1, 5)
                                    .mapToObj(i ->
                                            batch.handle(
                                                    reserve(order(i), SALE, units(ALMAVIVA, 1))))
                                    .toList();
                    assertThat(replies.subList(0, 3)).allMatch(StockReserved.class::isInstance);
                    assertThat(replies.subList(3, 5)).allMatch(StockRejected.class::isInstance);
                    assertThat(batch.changedAllotments()).hasSize(1);
                    assertThat(batch.changedStocks()).isEmpty();
                    return replies;
                });
    }

    @Test
    void sold_units_of_a_sale_leave_the_stock() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 8);
        handle(reserve(order(1), SALE, units(ALMAVIVA, 3)));

        assertThat(handle(commit(order(1), units(ALMAVIVA, 3)))).isInstanceOf(StockCommitted.class);

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(7);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(5);
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(5);
    }

    // Returned units.

    @Test
    void returned_units_go_back_to_their_sale() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        handle(reserve(order(1), SALE, units(ALMAVIVA, 1)));
        handle(reserve(order(2), SALE, units(ALMAVIVA, 2)));
        handle(reserve(order(3), SALE, units(ALMAVIVA, 3)));
        handle(reserveOrBackorder(order(4), null, TOMORROW, units(ALMAVIVA, 1)));
        handle(commit(order(2), units(ALMAVIVA, 2)));

        handle(release(order(1), units(ALMAVIVA, 1)));
        assertThat(stocks.allotted(ALMAVIVA)).as("released").isEqualTo(1);
        handle(returnStock(order(2), units(ALMAVIVA, 2)));
        assertThat(stocks.allotted(ALMAVIVA)).as("returned after payment").isEqualTo(3);
        handle(release(order(3), units(ALMAVIVA, 3)));
        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(6);

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(6);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(6);
        assertThat(stocks.announcements()).as("nothing for the queue").isEmpty();
        assertThat(stocks.events())
                .as("nor for general sale")
                .noneMatch(StockReplenished.class::isInstance);
        assertThat(handle(reserve(order(5), SALE, units(ALMAVIVA, 6))))
                .isInstanceOf(StockReserved.class);
    }

    @Test
    void units_released_twice_come_back_once() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        handle(reserve(order(1), SALE, units(ALMAVIVA, 2)));

        handle(release(order(1), units(ALMAVIVA, 2)));
        handle(release(order(1), units(ALMAVIVA, 2)));

        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(6);
    }

    @Test
    void a_release_before_its_reservation_changes_no_allotment() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);

        handle(release(order(1), units(ALMAVIVA, 2)));
        handle(reserve(order(1), SALE, units(ALMAVIVA, 2)));

        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(6);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(6);
    }

    // Returning the allotment.

    @Test
    void the_rest_of_a_closed_sale_goes_to_the_backorders_first_and_then_on_sale() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        handle(reserve(order(1), SALE, units(ALMAVIVA, 1)));
        handle(reserveOrBackorder(order(2), null, TOMORROW, units(ALMAVIVA, 2)));

        var reply = handle(returnAllotment(SALE));

        assertThat(reply).isEqualTo(new AllotmentReturned(reply.commandId(), SALE, 5));
        assertThat(stocks.announcements())
                .extracting(StockReply::orderId)
                .containsExactly(order(2));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(3);
        assertThat(stocks.events()).filteredOn(StockReplenished.class::isInstance).hasSize(1);
    }

    @Test
    void returning_an_allotment_twice_has_one_effect_and_the_same_reply() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        var first = handle(returnAllotment(SALE));
        handle(reserve(order(1), null, units(ALMAVIVA, 4)));

        assertThat(handle(returnAllotment(SALE))).isEqualTo(first);
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(4);
    }

    @Test
    void orders_of_an_ended_sale_keep_their_units() {
        stocks.put(ALMAVIVA, 6);
        allot(SALE, ALMAVIVA, 6);
        handle(reserve(order(1), SALE, units(ALMAVIVA, 1)));
        handle(reserve(order(2), SALE, units(ALMAVIVA, 2)));
        handle(reserve(order(3), SALE, units(ALMAVIVA, 3)));
        handle(returnAllotment(SALE));
        assertThat(stocks.stock(ALMAVIVA).held()).isEqualTo(6);

        handle(release(order(1), units(ALMAVIVA, 1)));
        assertThat(stocks.stock(ALMAVIVA).available()).as("released").isEqualTo(1);
        handle(commit(order(2), units(ALMAVIVA, 2)));
        handle(returnStock(order(2), units(ALMAVIVA, 2)));
        assertThat(stocks.stock(ALMAVIVA).available()).as("returned").isEqualTo(3);
        handle(release(order(3), units(ALMAVIVA, 3)));
        handle(reserveOrBackorder(order(4), null, TOMORROW, units(ALMAVIVA, 6)));
        assertThat(stocks.stock(ALMAVIVA).held()).as("for the backorder").isEqualTo(6);
        assertThat(stocks.allotted(ALMAVIVA)).isZero();
    }

    @Test
    void an_allotment_after_its_return_is_rejected() {
        stocks.put(ALMAVIVA, 10);

        var reply = handle(returnAllotment(SALE));

        assertThat(reply).isEqualTo(new AllotmentReturned(reply.commandId(), SALE, 0));
        assertThat(allot(SALE, ALMAVIVA, 8)).isEqualTo(rejected(SALE, 1, 8, 0));
        assertThat(handle(returnAllotment(SALE))).isEqualTo(reply);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(10);
    }

    @Test
    void an_ended_sale_gets_no_units() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 8);
        handle(returnAllotment(SALE));

        assertThat(allot(SALE, ALMAVIVA, 8, 2)).isEqualTo(rejected(SALE, 2, 8, 0));
        assertThat(stocks.stock(ALMAVIVA).held()).isZero();
    }

    @Test
    void a_sale_that_never_got_units_returns_none_and_its_rejection_stays() {
        stocks.put(ALMAVIVA, 5);
        var rejected = allot(SALE, ALMAVIVA, 8);

        var reply = handle(returnAllotment(SALE));

        assertThat(reply).isEqualTo(new AllotmentReturned(reply.commandId(), SALE, 0));
        assertThat(allot(SALE, ALMAVIVA, 8)).isEqualTo(rejected);
        assertThat(allot(SALE, ALMAVIVA, 3, 2)).isEqualTo(rejected(SALE, 2, 3, 0));
    }

    @Test
    void sales_of_one_wine_do_not_touch_each_others_units() {
        stocks.put(ALMAVIVA, 10);
        allot(SALE, ALMAVIVA, 4);
        allot(OTHER_SALE, ALMAVIVA, 5);
        handle(reserve(order(1), SALE, units(ALMAVIVA, 4)));

        assertThat(handle(reserve(order(2), SALE, units(ALMAVIVA, 1))))
                .isEqualTo(stockOut(order(2), shortage(ALMAVIVA, 1, 0)));
        handle(returnAllotment(SALE));
        handle(release(order(1), units(ALMAVIVA, 4)));

        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(5);
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(5);
    }

    // Given, when.

    /// @return the units that the sale has
    private int earmark(ProductId wine, int quantity, int version) {
        return ((StockEarmarked) handle(StockCommands.earmark(SALE, wine, quantity, version)))
                .quantity();
    }

    private AllotmentReply allot(SaleId sale, ProductId wine, int quantity) {
        return allot(sale, wine, quantity, 1);
    }

    private AllotmentReply allot(SaleId sale, ProductId wine, int quantity, int attempt) {
        return handle(StockCommands.allot(sale, wine, quantity, SALE_PRICE, attempt));
    }

    private AllotmentReply handle(AllotmentCommand command) {
        return stocks.inOneTransaction(now, batch -> List.of(batch.handle(command))).getFirst();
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

    private static OrderId order(int number) {
        return new OrderId(new UUID(1, number));
    }

    private static OrderLine units(ProductId wine, int quantity) {
        return new OrderLine(wine, quantity);
    }

    // Then.

    private static StockAllotted allotted(SaleId sale, int attempt, int quantity) {
        var command = StockCommands.allot(sale, ALMAVIVA, quantity, SALE_PRICE, attempt);
        return new StockAllotted(
                command.commandId(), sale, quantity, SALE_PRICE, InMemoryStocks.TITLE, 750);
    }

    private static AllotmentRejected rejected(
            SaleId sale, int attempt, int requested, int available) {
        var command = StockCommands.allot(sale, ALMAVIVA, requested, SALE_PRICE, attempt);
        return new AllotmentRejected(command.commandId(), sale, requested, available);
    }

    private static StockRejected stockOut(OrderId order, Shortage... shortages) {
        ReserveStock command = reserve(order, SALE);
        return new StockRejected(
                command.commandId(), order, CancelReason.STOCK_OUT, List.of(shortages));
    }

    private static Shortage shortage(ProductId wine, int requested, int available) {
        return new Shortage(
                wine,
                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                requested,
                available);
    }

    private static PricedLine line(ProductId wine, long price, int quantity) {
        return new PricedLine(
                wine,
                LocalizedText.of(InMemoryStocks.NAME, InMemoryStocks.NAME_KO),
                price,
                quantity);
    }
}

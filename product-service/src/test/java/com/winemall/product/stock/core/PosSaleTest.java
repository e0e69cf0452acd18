package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.product.stock.core.PosSaleSources.FromOrder;
import com.winemall.product.stock.core.PosSaleSources.FromSale;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PosSaleTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final ProductId WINE = new ProductId(new UUID(1, 1));
    private static final SaleId SALE = new SaleId(new UUID(2, 1));

    private final InMemoryStocks stocks = new InMemoryStocks();
    private int references;

    @AfterEach
    void the_books_add_up() {
        assertThat(stocks.movements().stream().mapToInt(StockMovement::quantity).sum())
                .isEqualTo(stock().onHand());
        assertThat(
                        stocks.movements().stream()
                                .filter(it -> it.kind() == StockMovement.Kind.SHORT)
                                .mapToInt(StockMovement::quantity)
                                .sum())
                .isEqualTo(stock().missing());
        assertThat(stocks.movements())
                .extracting(it -> it.kind() + it.reference())
                .doesNotHaveDuplicates();
        assertThat(stock().held())
                .isBetween(0, stock().onHand())
                .isEqualTo(
                        stocks.heldByOrders(WINE)
                                + stocks.allotted(WINE)
                                + stocks.earmarks().stream().mapToInt(Earmark::units).sum());
    }

    @Test
    void the_weakest_claims_go_first() {
        stockOf(7);
        paid(1, null);
        handle(StockCommands.reserve(order(2), null, units(1)));
        handle(StockCommands.reserve(order(3), null, units(1)));
        allot(3);
        promise(2, 1);

        assertThat(sell(1).free()).isEqualTo(1);
        assertThat(sell(1).sales()).containsExactly(new FromSale(SALE, 1, false));
        assertThat(sell(1).unpaidOrders()).containsExactly(new FromOrder(order(3), 1));
        assertThat(sell(1).unpaidOrders()).containsExactly(new FromOrder(order(2), 1));
        assertThat(sell(2).sales()).containsExactly(new FromSale(SALE, 2, true));
        assertThat(sell(1).paidOrders()).containsExactly(new FromOrder(order(1), 1));
        assertThat(sell(1).unknown()).isEqualTo(1);
    }

    @Test
    void an_older_promise_that_is_read_again_has_no_effect() {
        stockOf(3);
        allot(3);
        promise(3, 2);

        promise(0, 1);

        assertThat(sell(1).sales()).containsExactly(new FromSale(SALE, 1, true));
    }

    private void promise(int units, long second) {
        var id = new CommandId("promise/" + second);
        change(it ->
                it.handle(new PromiseAllotment(id, SALE, units, Instant.ofEpochSecond(second))));
    }

    @Test
    void an_order_that_lost_a_bottle_cannot_be_paid_and_its_other_bottles_go_to_the_backorders() {
        stockOf(3);
        var reserve = StockCommands.reserve(order(1), null, units(3));
        handle(reserve);
        handle(StockCommands.reserveOrBackorder(order(2), null, Instant.MAX, units(2)));

        sell(1);

        var taken = new StockSoldAtPos(reserve.commandId(), order(1));
        assertThat(stocks.announcements()).hasSize(2).contains(taken);
        assertThat(handle(reserve)).isEqualTo(taken);
        assertThat(handle(StockCommands.commit(order(1), units(3))))
                .isInstanceOf(StockSoldAtPos.class);
        handle(StockCommands.returnStock(order(1), units(3)));
        handle(StockCommands.release(order(1), units(3)));
        assertThat(stocks.heldByOrders(WINE)).isEqualTo(2);
        assertThat(stock().onHand()).isEqualTo(2);
    }

    @Test
    void a_planned_sale_becomes_smaller_also_if_its_command_is_redelivered() {
        stockOf(5);
        var earmark = StockCommands.earmark(SALE, WINE, 5, 1);
        change(it -> it.handle(earmark));

        sell(2);
        receive(1);
        change(it -> it.handle(earmark));

        assertThat(stocks.notices())
                .containsExactly(new EarmarkSoldAtPos(earmark.commandId(), SALE, 3, 3));
        assertThat(stock().available()).isEqualTo(1);
    }

    @Test
    void a_duplicate_request_does_not_refill_an_allotment() {
        stockOf(3);
        allot(3);
        handle(StockCommands.reserve(order(1), SALE, units(2)));

        sell(2);
        receive(5);
        allot(3);

        assertThat(stocks.notices())
                .containsExactly(new AllotmentSoldAtPos(new CommandId(SALE + "/taken/2"), SALE, 2));
        assertThat(stocks.allotted(WINE)).isEqualTo(1);
    }

    @Test
    void a_voided_sale_goes_back_to_its_sale_ahead_of_the_backorders_and_only_once() {
        stockOf(3);
        allot(2);
        sell(3);
        handle(StockCommands.reserveOrBackorder(order(1), null, Instant.MAX, units(1)));

        voidSale(1);
        assertThat(stocks.allotted(WINE)).isEqualTo(1);
        assertThat(stock().waiting()).isEqualTo(1);
        voidSale(3);

        assertThat(stocks.allotted(WINE)).isEqualTo(2);
        assertThat(stock().available()).isEqualTo(1);
        assertThat(stocks.notices())
                .filteredOn(StockAllotted.class::isInstance)
                .extracting("quantity")
                .containsExactly(3, 4);
    }

    @Test
    void a_voided_sale_goes_to_a_short_order_before_its_sale() {
        stockOf(2);
        allot(2);
        paid(1, SALE);
        sell(2);

        voidSale(1);

        assertThat(shortOrders()).isEmpty();
        assertThat(stocks.allotted(WINE)).isZero();
    }

    private void voidSale(int units) {
        change(it -> {
            it.returnAtPos(WINE, units, 0, "void " + references++);
            return it;
        });
    }

    @Test
    void a_short_order_gets_new_bottles_before_the_backorders_and_before_a_sale() {
        oneOfTwoIsShort();
        handle(StockCommands.reserveOrBackorder(order(3), null, Instant.MAX, units(1)));

        change(it -> it.receiveFor(SALE, WINE, 1, "delivery"));

        assertThat(shortOrders()).isEmpty();
        assertThat(stock().onHand()).isZero();
        assertThat(stock().waiting()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "1, 1", "2, 1"})
    void refunding_any_paid_order_ends_the_shortage_and_puts_nothing_on_sale(
            int order, int writtenOff) {
        oneOfTwoIsShort();
        var refund =
                new AdjustHold(
                        new CommandId("refund"),
                        order(order),
                        9,
                        List.of(new AdjustedLine(WINE, 0, writtenOff)));

        handle(refund);
        handle(refund);

        assertThat(shortOrders()).isEmpty();
        assertThat(stock().onHand()).isZero();
    }

    @Test
    void if_the_short_order_has_left_already_the_next_one_is_short() {
        oneOfTwoIsShort();

        stocks.send(order(2));
        change(StockBatch::now);
        assertThat(shortOrders()).containsExactly(order(1));

        stocks.send(order(1));
        change(StockBatch::now);
        assertThat(shortOrders()).isEmpty();
    }

    @Test
    void a_write_off_whose_units_the_pos_has_just_taken_ends_an_unpaid_order_once() {
        stockOf(4);
        allot(4);
        handle(StockCommands.reserve(order(1), SALE, units(2)));
        sell(2);

        writeOff(1);
        writeOff(1);

        assertThat(stocks.announcements()).singleElement().isInstanceOf(StockSoldAtPos.class);
        assertThat(stock().onHand()).isEqualTo(1);
        assertThat(stocks.allotted(WINE)).isEqualTo(1);
        assertThat(stocks.notices()).allMatch(it -> ((AllotmentSoldAtPos) it).quantity() == 2);
    }

    @Test
    void a_write_off_that_was_taken_from_the_shelf_does_not_take_what_comes_back_to_the_sale() {
        stockOf(2);
        allot(2);
        paid(1, SALE);
        sell(1);
        receive(3);

        writeOff(1);
        assertThat(stock().available()).isEqualTo(2);

        handle(StockCommands.returnStock(order(1), units(1)));
        writeOff(1);
        assertThat(stock().available()).isEqualTo(3);
        assertThat(stocks.allotted(WINE)).isZero();
    }

    @Test
    void a_write_off_leaves_an_order_short_that_was_paid_in_the_same_poll() {
        stockOf(2);
        allot(2);
        handle(StockCommands.reserve(order(1), SALE, units(1)));
        sell(1);

        change(it ->
                List.of(
                        it.handle(StockCommands.commit(order(1), units(1))),
                        it.handle(StockCommands.reduce(SALE, 0, 1))));

        assertThat(shortOrders()).containsExactly(order(1));
    }

    private void writeOff(int inAll) {
        change(it -> it.handle(StockCommands.reduce(SALE, 0, inAll)));
    }

    @Test
    void the_shelf_has_the_bottles_of_all_orders_that_are_not_short() {
        var random = new Random(1);
        int shelf = 20;
        stockOf(shelf);
        allot(10);
        for (int step = 0; step < 600; step++) {
            int number = step / 8 + random.nextInt(4);
            var order = order(number);
            var line = units(1 + number % 3);
            switch (random.nextInt(9)) {
                case 0, 1, 2 ->
                        handle(
                                StockCommands.reserveOrBackorder(
                                        order, number % 4 == 0 ? SALE : null, Instant.MAX, line));
                case 3, 4, 5 -> handle(StockCommands.commit(order, line));
                case 6 -> handle(StockCommands.returnStock(order(Math.max(0, number - 3)), line));
                case 7 -> {
                    receive(3);
                    shelf += 3;
                }
                default -> {
                    sell(6);
                    shelf = Math.max(0, shelf - 6);
                }
            }

            int paid = stocks.unsent().stream().mapToInt(Hold::paidUnits).sum();
            int mayLeave =
                    stocks.unsent().stream()
                            .filter(it -> !stock().deficit().orders().contains(it.orderId()))
                            .mapToInt(Hold::paidUnits)
                            .sum();
            assertThat(stock().onHand() + paid - stock().missing()).isEqualTo(shelf);
            assertThat(stock().onHand() + mayLeave).isLessThanOrEqualTo(shelf);
        }
        assertThat(stocks.notices()).hasAtLeastOneElementOfType(ShortageChanged.class);
    }

    private void oneOfTwoIsShort() {
        stockOf(2);
        allot(2);
        paid(1, SALE);
        paid(2, SALE);
        sell(1);
        assertThat(shortOrders()).containsExactly(order(2));
    }

    private List<OrderId> shortOrders() {
        return ((ShortageChanged) stocks.notices().getLast()).orders();
    }

    private void stockOf(int units) {
        stocks.put(WINE, 0);
        receive(units);
    }

    private void receive(int units) {
        change(it -> it.correct(WINE, units, "found", "receipt " + references++));
    }

    private void allot(int units) {
        change(it -> it.handle(StockCommands.allot(SALE, WINE, units, null, 1)));
    }

    private void paid(int order, SaleId sale) {
        handle(StockCommands.reserve(order(order), sale, units(1)));
        handle(StockCommands.commit(order(order), units(1)));
    }

    private PosSaleSources sell(int units) {
        return change(it -> it.sellAtPos(WINE, units, "sale " + references++));
    }

    private StockReply handle(StockCommand command) {
        return change(it -> it.handle(command));
    }

    private <R> R change(Function<StockBatch, R> work) {
        return stocks.<R>inOneTransaction(NOW, batch -> List.of(work.apply(batch))).getFirst();
    }

    private Stock stock() {
        return stocks.stock(WINE);
    }

    private static OrderId order(int number) {
        return new OrderId(new UUID(3, number));
    }

    private static OrderLine units(int quantity) {
        return new OrderLine(WINE, quantity);
    }
}

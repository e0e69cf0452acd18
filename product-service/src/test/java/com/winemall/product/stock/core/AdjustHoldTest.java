package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.product.stock.core.StockMovement.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An order that gives up a part of its units and goes on with the rest.
class AdjustHoldTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final ProductId ALMAVIVA = new ProductId(new UUID(0, 1));
    private static final ProductId BAROLO = new ProductId(new UUID(0, 2));
    private static final OrderId ORDER = new OrderId(new UUID(1, 1));
    private static final OrderLine[] LINES = {new OrderLine(ALMAVIVA, 3), new OrderLine(BAROLO, 1)};

    private final InMemoryStocks stocks = new InMemoryStocks();

    @BeforeEach
    void reserve() {
        stocks.put(ALMAVIVA, 5);
        stocks.put(BAROLO, 1);
        handle(StockCommands.reserve(ORDER, null, LINES));
    }

    @Test
    void units_cancelled_before_the_payment_are_for_sale_at_once() {
        var reply = handle(adjust(4, left(ALMAVIVA, 2, 0), left(BAROLO, 0, 0)));

        assertThat(reply).isEqualTo(new HoldAdjusted(id(4), ORDER, 4));
        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(3);
        assertThat(stocks.stock(BAROLO).available()).isEqualTo(1);
        assertThat(handle(StockCommands.commit(ORDER, LINES))).isInstanceOf(StockCommitted.class);
        assertThat(stocks.movements())
                .containsExactly(new StockMovement(ALMAVIVA, Kind.SOLD, -2, ORDER.toString()));
    }

    @Test
    void an_adjustment_delivered_twice_returns_the_units_once() {
        handle(StockCommands.commit(ORDER, LINES));

        handle(adjust(6, left(ALMAVIVA, 2, 0)));
        handle(adjust(6, left(ALMAVIVA, 2, 0)));

        assertThat(stocks.stock(ALMAVIVA).available()).isEqualTo(3);
        assertThat(stocks.movements())
                .contains(new StockMovement(ALMAVIVA, Kind.RETURNED, 1, id(6).value()));
    }

    @Test
    void adjustments_have_the_same_result_in_any_order() {
        handle(StockCommands.commit(ORDER, LINES));

        handle(adjust(7, left(ALMAVIVA, 1, 1)));
        handle(adjust(6, left(ALMAVIVA, 2, 0)));

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(3);
    }

    @Test
    void an_adjustment_from_before_the_payment_may_arrive_after_it() {
        handle(StockCommands.commit(ORDER, LINES));

        handle(adjust(4, left(ALMAVIVA, 1, 0), left(BAROLO, 0, 0)));

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(4);
        assertThat(stocks.stock(BAROLO).onHand()).isEqualTo(1);
    }

    @Test
    void the_end_of_an_adjusted_order_returns_only_its_remaining_units() {
        handle(StockCommands.commit(ORDER, LINES));
        handle(adjust(6, left(ALMAVIVA, 2, 0)));
        handle(adjust(7, left(ALMAVIVA, 1, 1)));

        handle(StockCommands.returnStock(ORDER, LINES));
        handle(adjust(7, left(ALMAVIVA, 1, 1)));

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(4);
        assertThat(stocks.stock(BAROLO).onHand()).isEqualTo(1);
    }

    @Test
    void written_off_units_are_not_restocked_in_any_order_of_messages() {
        handle(StockCommands.commit(ORDER, LINES));

        handle(
                new ReturnStock(
                        new CommandId(ORDER + "/take-back"),
                        ORDER,
                        List.of(LINES),
                        List.of(new OrderLine(ALMAVIVA, 1))));
        handle(adjust(6, left(ALMAVIVA, 2, 1)));

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(4);
    }

    /// Otherwise anybody could buy them from the shelf while others wait on the waitlist of the
    /// sale.
    @Test
    void units_of_a_sale_go_back_to_its_allotment() {
        var sale = new SaleId(new UUID(7, 7));
        var order = new OrderId(new UUID(1, 2));
        var line = new OrderLine(ALMAVIVA, 2);
        stocks.inOneTransaction(
                NOON,
                batch -> List.of(batch.handle(StockCommands.allot(sale, ALMAVIVA, 2, null, 1))));
        handle(StockCommands.reserve(order, sale, line));
        handle(StockCommands.commit(order, line));

        handle(new AdjustHold(id(6), order, 6, List.of(left(ALMAVIVA, 1, 0))));

        assertThat(stocks.allotted(ALMAVIVA)).isEqualTo(1);
        assertThat(stocks.stock(ALMAVIVA).available()).isZero();
    }

    @Test
    void units_that_an_order_releases_go_to_the_backorders_at_once() {
        var until = NOON.plus(Duration.ofDays(1));
        var first = new OrderId(new UUID(1, 2));
        var second = new OrderId(new UUID(1, 3));
        var third = new OrderId(new UUID(1, 4));
        handle(
                StockCommands.reserve(
                        new OrderId(new UUID(1, 5)), null, new OrderLine(ALMAVIVA, 2)));
        handle(StockCommands.reserveOrBackorder(first, null, until, new OrderLine(ALMAVIVA, 1)));
        handle(StockCommands.reserveOrBackorder(second, null, until, new OrderLine(ALMAVIVA, 1)));
        handle(StockCommands.reserveOrBackorder(third, null, until, new OrderLine(ALMAVIVA, 1)));
        assertThat(stocks.stock(ALMAVIVA).lastSequence()).isEqualTo(3);

        handle(adjust(4, left(ALMAVIVA, 2, 0)));
        assertThat(served()).containsExactly(first);
        handle(StockCommands.commit(ORDER, LINES));
        handle(adjust(6, left(ALMAVIVA, 1, 0)));
        assertThat(served()).containsExactly(first, second);
        handle(StockCommands.returnStock(ORDER, LINES));
        assertThat(served()).containsExactly(first, second, third);
    }

    @Test
    void a_unit_that_was_written_off_is_restocked_once_when_it_comes_back() {
        handle(StockCommands.commit(ORDER, LINES));
        handle(adjust(6, left(ALMAVIVA, 2, 1)));
        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(2);

        handle(adjust(7, left(ALMAVIVA, 2, 0)));
        handle(adjust(6, left(ALMAVIVA, 2, 1)));
        handle(adjust(7, left(ALMAVIVA, 2, 0)));

        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(3);
        handle(StockCommands.returnStock(ORDER, LINES));
        assertThat(stocks.stock(ALMAVIVA).onHand()).isEqualTo(5);
    }

    @Test
    void a_return_that_overtakes_its_reservation_rejects_it() {
        var order = new OrderId(new UUID(1, 2));
        var line = new OrderLine(ALMAVIVA, 1);

        handle(StockCommands.returnStock(order, line));

        assertThat(handle(StockCommands.reserve(order, null, line)))
                .isInstanceOf(StockReply.StockRejected.class);
    }

    private List<OrderId> served() {
        return stocks.announcements().stream()
                .filter(StockReply.StockReserved.class::isInstance)
                .map(StockReply::orderId)
                .toList();
    }

    private StockReply handle(StockCommand command) {
        return stocks.inOneTransaction(NOON, batch -> List.of(batch.handle(command))).getFirst();
    }

    private static AdjustHold adjust(long version, AdjustedLine... left) {
        return new AdjustHold(id(version), ORDER, version, List.of(left));
    }

    private static AdjustedLine left(ProductId wine, int quantity, int writtenOff) {
        return new AdjustedLine(wine, quantity, writtenOff);
    }

    private static CommandId id(long version) {
        return new CommandId(ORDER + "/adjust-hold/" + version);
    }
}

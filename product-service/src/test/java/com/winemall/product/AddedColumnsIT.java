package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.test.AddedColumns;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.client.RestTestClient;

/// Commands and requests while a newer version's migration adds columns.
@ProductServiceTest
@Tag("nightly")
class AddedColumnsIT {

    private static final int MANY = 100_000;

    private final DataSource database;
    private final StockCommandHandler commands;
    private final RestTestClient http;
    private final Wines wines;

    AddedColumnsIT(DataSource database, StockCommandHandler commands, @LocalServerPort int port) {
        this.database = database;
        this.commands = commands;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    @Test
    void no_command_or_request_fails_while_columns_are_added() {
        var plenty = wines.add(MANY);
        var none = wines.add(Map.of("initialStock", 0, "reorderQuantity", 1));

        AddedColumns.assertHarmless(
                database,
                () -> {
                    sellAndReturn(plenty);
                    backorderAndRelease(none);
                    allotAndReturn(plenty);
                    assertThat(wines.stock(plenty).drift()).isZero();
                    http.get().uri("/api/products").exchange().expectStatus().isOk();
                });
    }

    private void sellAndReturn(ProductId wine) {
        var order = new OrderId(UUID.randomUUID());
        var lines = List.of(new OrderLine(wine, 1));

        assertThat(reply(reserve(order, lines))).isInstanceOf(StockReserved.class);
        assertThat(reply(new CommitStock(id(order, "commit"), order, lines)))
                .isInstanceOf(StockCommitted.class);
        assertThat(reply(new ReturnStock(id(order, "return"), order, lines, null)))
                .isInstanceOf(StockReturned.class);
    }

    private void backorderAndRelease(ProductId wine) {
        var order = new OrderId(UUID.randomUUID());
        var lines = List.of(new OrderLine(wine, 1));

        assertThat(reply(reserve(order, lines))).isInstanceOf(StockBackordered.class);
        assertThat(reply(new ReleaseStock(id(order, "release"), order, lines)))
                .isInstanceOf(StockReleased.class);
    }

    private void allotAndReturn(ProductId wine) {
        var sale = new SaleId(UUID.randomUUID());

        assertThat(reply(new AllotStock(new CommandId(sale + "/allot"), sale, wine, 1, null, null)))
                .isInstanceOf(StockAllotted.class);
        assertThat(
                        reply(
                                new ReturnAllotment(
                                        new CommandId(sale + "/return"), sale, null, null, null)))
                .isInstanceOf(AllotmentReturned.class);
    }

    private Message reply(ProductCommand command) {
        return commands.handle(List.of(command)).getFirst().message();
    }

    private static ReserveStock reserve(OrderId order, List<OrderLine> lines) {
        var hold = Duration.ofMinutes(6);
        return new ReserveStock(
                id(order, "reserve"),
                order,
                new CustomerId(UUID.randomUUID()),
                lines,
                WhenOutOfStock.BACKORDER,
                null,
                TestClock.now().plus(Duration.ofDays(1)),
                null);
    }

    private static CommandId id(OrderId order, String step) {
        return new CommandId(order + "/" + step);
    }
}

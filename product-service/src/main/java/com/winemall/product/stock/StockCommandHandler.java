package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.starter.messaging.Outgoing;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Handles a poll of stock commands in one transaction.
@Component
@Transactional
public class StockCommandHandler {

    private static final Logger log = LoggerFactory.getLogger(StockCommandHandler.class);

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final OfferItemRepository items;
    private final Clock clock;

    StockCommandHandler(
            StockRepository stocks,
            StockChangeService changes,
            OfferItemRepository items,
            Clock clock) {
        this.stocks = stocks;
        this.changes = changes;
        this.items = items;
        this.clock = clock;
    }

    /// @return one answer for each command, in the same order
    public List<Outgoing> handle(List<? extends ProductCommand> commands) {
        var now = clock.instant();
        var batch = load(commands, now);
        List<Outgoing> answers = new ArrayList<>(commands.size());
        for (var command : commands) {
            var answer =
                    switch (command) {
                        case StockCommand ofOrder -> StockReplies.outgoing(batch.handle(ofOrder));
                        case AllotmentCommand ofSale -> StockReplies.outgoing(batch.handle(ofSale));
                        case ExtendHold extend -> StockReplies.outgoing(batch.handle(extend));
                    };
            log.atInfo()
                    .addKeyValue(
                            command instanceof AllotmentCommand ? "saleId" : "orderId",
                            command.key())
                    .addKeyValue("command", command.getClass().getSimpleName())
                    .addKeyValue("reply", answer.message().getClass().getSimpleName())
                    .log("stock command handled");
            answers.add(answer);
        }
        changes.store(batch);
        commands.forEach(this::noteOffer);
        return answers;
    }

    private void noteOffer(ProductCommand command) {
        if (command instanceof EarmarkStock earmark && earmark.offerId() != null) {
            items.add(earmark.offerId(), earmark.saleId());
        } else if (command instanceof AllotStock allot && allot.offerId() != null) {
            items.add(allot.offerId(), allot.saleId());
        }
    }

    private StockBatch load(List<? extends ProductCommand> commands, Instant now) {
        Set<ProductId> products = new HashSet<>();
        Set<OrderId> orders = new HashSet<>();
        Set<SaleId> sales = new HashSet<>();
        for (var command : commands) {
            switch (command) {
                case StockCommand ofOrder -> {
                    orders.add(ofOrder.orderId());
                    ofOrder.lines().stream().map(OrderLine::productId).forEach(products::add);
                    if (ofOrder instanceof ReserveStock reserve) {
                        reserve.lines().stream()
                                .flatMap(it -> Stream.ofNullable(reserve.saleOf(it.productId())))
                                .forEach(sales::add);
                    }
                }
                case EarmarkStock earmark -> {
                    sales.add(earmark.saleId());
                    products.add(earmark.productId());
                }
                case AllotStock allot -> {
                    sales.add(allot.saleId());
                    products.add(allot.productId());
                }
                case PromiseAllotment promise -> sales.add(promise.saleId());
                case ReduceAllotment reduce -> sales.add(reduce.saleId());
                case ReturnAllotment giveBack -> {
                    sales.add(giveBack.saleId());
                    if (giveBack.heir() != null) {
                        sales.add(giveBack.heir());
                    }
                }
                case ExtendHold extend -> {
                    orders.add(extend.orderId());
                    extend.lines().stream().map(OrderLine::productId).forEach(products::add);
                }
            }
        }
        boolean writesOff = commands.stream().anyMatch(StockCommandHandler::writesOff);
        return stocks.load(products, orders, sales, writesOff, now);
    }

    private static boolean writesOff(ProductCommand command) {
        return (command instanceof ReduceAllotment reduce && reduce.writtenOff() > 0)
                || (command instanceof ReturnAllotment giveBack && giveBack.writtenOff() != null);
    }
}

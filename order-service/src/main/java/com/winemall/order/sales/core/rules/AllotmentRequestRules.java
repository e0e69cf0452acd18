package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Creates the commands of a sale to product-service, and sets when they are resent. A resent
/// command has the same ID.
record AllotmentRequestRules(LockedSale sale) {

    /// An item that lacked units joins an open offer as soon as it has them.
    Instant allotsAt() {
        return sale.offer.openItem().isPresent() ? Instant.EPOCH : sale.admission.allotsAt();
    }

    /// Returns the planned start, unless an operator has opened the other items earlier. That
    /// changes the planned start of an allocation itself.
    Instant opening() {
        return sale.offer
                .openItem()
                .filter(it -> !it.stored().isAllocation())
                .map(it -> it.opensAt)
                .orElse(sale.plan.startsAt());
    }

    void earmark() {
        sale.effects.commands().add(earmarkStock());
        dueBeforeNextStage(SaleTimes.REPLY_TIMEOUT);
    }

    void allot() {
        sale.status = SaleStatus.ALLOTTING;
        sale.requests++;
        send(allotStock());
    }

    void newRequest() {
        sale.requests++;
        sale.available = null;
    }

    void send(AllotmentCommand command) {
        sale.effects.commands().add(command);
        sale.dueAt = sale.now.plus(SaleTimes.REPLY_TIMEOUT);
    }

    /// Makes a planned sale due after a delay, but no later than its allotment or its end.
    void dueBeforeNextStage(Duration delay) {
        var allotsAt = allotsAt();
        sale.dueAt =
                SaleTimes.earlier(
                        sale.now.plus(delay),
                        sale.now.isBefore(allotsAt) ? allotsAt : sale.plan.endsAt());
    }

    AllotmentCommand earmarkStock() {
        return new EarmarkStock(
                new CommandId(sale.id + "/earmark/" + sale.requests),
                sale.id,
                sale.requests,
                sale.plan.productId(),
                sale.plan.quantity(),
                otherOfferId(),
                sale.swap);
    }

    AllotmentCommand allotStock() {
        int quantity =
                Objects.requireNonNullElse(sale.growsTo, sale.plan.quantity())
                        + sale.shrinkage.units();
        return new AllotStock(
                new CommandId(sale.id + "/allotment/" + sale.requests),
                sale.id,
                sale.plan.productId(),
                quantity,
                sale.plan.price(),
                otherOfferId());
    }

    /// Returns null for the first item, whose id is that of the offer.
    private @Nullable SaleId otherOfferId() {
        var offerId = sale.current().item().offerId();
        return offerId.equals(sale.id) ? null : offerId;
    }

    AllotmentCommand reduceAllotment() {
        return new ReduceAllotment(
                new CommandId(sale.id + "/reduction/" + sale.shrinkage.reduction()),
                sale.id,
                sale.shrinkage.returned(),
                sale.shrinkage.writtenOff(),
                sale.shrinkage.reason());
    }

    /// Restates what was written off, so that it does not go on sale if this command arrives first.
    AllotmentCommand returnAllotment() {
        return new ReturnAllotment(
                new CommandId(sale.id + "/return"),
                sale.id,
                sale.leftover.itemId(),
                sale.shrinkage.writtenOff() == 0 ? null : sale.shrinkage.writtenOff(),
                sale.swap);
    }
}

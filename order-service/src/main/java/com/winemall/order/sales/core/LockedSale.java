package com.winemall.order.sales.core;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.QueueEvent.EventCalledOff;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The life of a limited sale, in the transaction that has locked it: its plan, its units, its
/// start and end, its wishes and its rest, its cancellation and its deletion. Releases and
/// allocations differ only in their [AdmissionRules] and their [WishPolicy].
///
/// The caller stores [#current] and the [#effects]. A rule that refuses has changed nothing.
public final class LockedSale {

    private static final int ORDERS_PER_STEP = 100;
    private static final int CUSTOMERS_PER_STEP = 500;

    final SaleId id;
    final Instant now;
    final SaleContext context;
    final SaleRecords records;
    final SaleEffects effects = new SaleEffects();

    private final Sale stored;
    private final SaleTimes times;
    private final AdmissionRules admission;
    private final WishPolicy wishes;

    // The admission rules change these, too.
    SalePlan plan;
    Instant opensAt;
    Sale.Offers offers;

    private SaleStatus status;
    private @Nullable LocalizedText wine;
    private Leftover leftover;
    private int requests;
    private @Nullable Integer growsTo;
    private @Nullable Integer available;
    private Shrinkage shrinkage;
    private @Nullable SaleCancellation cancellation;
    private @Nullable Instant dueAt;
    private @Nullable Instant deletedAt;

    public LockedSale(Sale stored, SaleRecords records, SaleContext context) {
        this.stored = stored;
        this.records = records;
        this.context = context;
        id = stored.id();
        now = context.now();
        times = context.times();
        plan = stored.plan();
        opensAt = stored.opensAt();
        offers = stored.offers();
        status = stored.status();
        wine = stored.wine();
        leftover = stored.leftover();
        requests = stored.requests();
        growsTo = stored.growsTo();
        available = stored.available();
        shrinkage = stored.shrinkage();
        cancellation = stored.cancellation();
        dueAt = stored.dueAt();
        deletedAt = stored.deletedAt();
        if (stored.isRelease()) {
            admission = new PoolRules(this);
            wishes = new OldestWishFirst(this);
        } else {
            var list = new ListRules(this);
            admission = list;
            wishes = new WishesInListOrder(this, list);
        }
    }

    // The merchant's commands.

    /// Asks for the units of a new sale at once, so that no other buyer gets them.
    public void schedule() {
        admission.planned();
        requests++;
        earmark();
    }

    /// Changes the plan. Once the allotment is requested, the wine and the price stay. A larger
    /// quantity then counts when product-service has set the units aside. A smaller one counts at
    /// once, and the other units go back to the stock.
    public Optional<Refusal> replan(SalePlan next) {
        if (isOver()) {
            return Refusal.wrongStatus("The plan cannot change after the end");
        }
        boolean grows = next.quantity() > plan.quantity();
        if (status == SaleStatus.ALLOTTING && grows) {
            return unitsAreOnTheirWay();
        }
        if (status != SaleStatus.SCHEDULED && !next.hasWineAndPriceOf(plan)) {
            return Refusal.wrongStatus("The units are set aside, so the wine and the price stay");
        }
        var refusal = admission.whyNotChangedTo(next);
        if (refusal.isPresent()) {
            return refusal;
        }
        if (status == SaleStatus.SCHEDULED) {
            plan = next;
            opensAt = next.startsAt();
            newRequest();
            earmark();
            return Optional.empty();
        }
        int fewer = plan.quantity() - next.quantity();
        refusal = fewer > 0 ? shrinkTo(shrinkage.givingBack(fewer)) : Optional.empty();
        refusal = refusal.or(() -> admission.adjustTo(next));
        if (refusal.isEmpty() && status == SaleStatus.OPEN) {
            if (grows) {
                growsTo = next.quantity();
                newRequest();
            }
            keepOpen();
        }
        return refusal;
    }

    /// Writes off units of the sale that have broken or are missing. They leave the stock without
    /// being for sale in between.
    public Optional<Refusal> writeOff(int units, String reason) {
        if (status == SaleStatus.SCHEDULED) {
            return Refusal.wrongStatus(
                    "The sale is only planned: lower its quantity, then correct the stock");
        }
        if (hasReturnedUnits()) {
            return Refusal.wrongStatus("The rest has left the sale; correct the stock instead");
        }
        var refusal = shrinkTo(shrinkage.writingOff(units, reason));
        if (refusal.isEmpty() && status == SaleStatus.OPEN) {
            keepOpen();
        } else if (refusal.isEmpty()) {
            effects.commands().add(reduceAllotment());
            reconsiderKeptUnits();
        }
        return refusal;
    }

    /// The sale stops promising the units before product-service takes them, so every order finds
    /// its units whenever that happens.
    private Optional<Refusal> shrinkTo(Shrinkage next) {
        if (status == SaleStatus.ALLOTTING || growsTo != null) {
            return unitsAreOnTheirWay();
        }
        int fewer = next.units() - shrinkage.units();
        var refusal = admission.shrink(fewer);
        if (refusal.isEmpty()) {
            plan = plan.withQuantity(plan.quantity() - fewer);
            shrinkage = next;
        }
        return refusal;
    }

    private static Optional<Refusal> unitsAreOnTheirWay() {
        return Refusal.wrongStatus("Units are being set aside; try again in a moment");
    }

    /// Opens the sale now, or as soon as it has its units.
    public Optional<Refusal> open() {
        var refusal = isOver() ? Refusal.wrongStatus("The sale has ended") : admission.openNow();
        if (refusal.isEmpty() && status == SaleStatus.SCHEDULED) {
            allot();
        } else if (refusal.isEmpty() && status == SaleStatus.OPEN) {
            keepOpen();
        }
        return refusal;
    }

    /// Admits no more customers. Those who were admitted keep their orders. Closing a closed sale
    /// asks product-service again, which lets an operator free units that it has kept by mistake.
    public void close() {
        switch (status) {
            case SCHEDULED, ALLOTTING, OPEN -> {
                admission.closeNow();
                end();
            }
            case RETURNING, CLOSED -> effects.commands().add(returnAllotment());
            case CLOSING, SETTLED, KEPT -> {}
        }
    }

    /// Closes the sale, and lets the timer cancel its orders and tell its customers. All its units
    /// go back to the stock. A repeated cancellation keeps the first message, cancels what can be
    /// cancelled by then, and tells no customer twice.
    public void cancel(String message) {
        cancellation =
                cancellation == null
                        ? new SaleCancellation(message, now, null, 0, now)
                        : cancellation.after(List.of(), now);
        if (!hasReturnedUnits()) {
            leftover = Leftover.FOR_SALE;
        }
        close();
        reconsiderKeptUnits();
    }

    /// Asks product-service again for the units that the sale should have, because that service has
    /// lost the first request.
    public void repeatRequest() {
        switch (status) {
            case SCHEDULED -> {
                newRequest();
                earmark();
            }
            case OPEN, CLOSING, SETTLED, KEPT -> {
                requests++;
                effects.commands().add(allotStock());
                if (shrinkage.units() > 0) {
                    effects.commands().add(reduceAllotment());
                }
            }
            case ALLOTTING -> effects.commands().add(allotStock());
            case RETURNING, CLOSED -> effects.commands().add(returnAllotment());
        }
    }

    /// Hides a sale that was planned by mistake (ADR 50), and returns its units to the stock.
    ///
    /// @param staff the name of the operator
    public Optional<Refusal> delete(String staff) {
        if (records.hasCustomers()) {
            return Optional.of(new Refusal.HasCustomers());
        }
        if (records.isTransferTarget()) {
            return Optional.of(new Refusal.IsTransferTarget());
        }
        if (cancellation != null && !cancellation.isFinished()) {
            // Its customers have yet to be told.
            return Optional.of(new Refusal.StillOpen());
        }
        var refusal = admission.withdraw(staff);
        if (refusal.isEmpty()) {
            deletedAt = now;
            if (!hasReturnedUnits()) {
                leftover = Leftover.FOR_SALE;
                returnUnits();
            }
        }
        return refusal;
    }

    /// Chooses where the units go that neither admissions nor wishes have taken.
    public Optional<Refusal> choose(Leftover next) {
        if (hasReturnedUnits()) {
            return Refusal.wrongStatus("The rest has left the sale");
        }
        if (cancellation != null) {
            return Refusal.wrongStatus(
                    "The sale was called off, so its rest goes back to the stock");
        }
        leftover = next;
        reconsiderKeptUnits();
        return Optional.empty();
    }

    /// Returns the rules that only an allocation has.
    ///
    /// @throws IllegalStateException if this is a release
    public ListRules list() {
        if (admission instanceof ListRules list) {
            return list;
        }
        throw new IllegalStateException(id + " is a release, and has no list");
    }

    // Time.

    /// Takes the step that is due first, or repeats a request that was not answered. A step of the
    /// cancellation gets a transaction of its own, because it locks orders, and other transactions
    /// lock orders before pools.
    public void handleDue() {
        var stepAt = cancellation == null ? null : cancellation.dueAt();
        if (cancellation != null && stepAt != null && (dueAt == null || stepAt.isBefore(dueAt))) {
            cancellation = nextStepOf(cancellation);
            return;
        }
        switch (status) {
            case SCHEDULED, ALLOTTING -> requestUnits();
            case OPEN -> keepOpen();
            case CLOSING -> keepClosing();
            case SETTLED -> handOutRest();
            case RETURNING -> ask(returnAllotment());
            case KEPT, CLOSED ->
                    throw new IllegalStateException(id + " has nothing to do in " + status);
        }
    }

    private void requestUnits() {
        if (isOver()) {
            end();
        } else if (status == SaleStatus.ALLOTTING) {
            ask(allotStock());
        } else if (now.isBefore(admission.allotsAt())) {
            earmark();
        } else {
            allot();
        }
    }

    /// Moves the end of an open allocation by the closed days that it has not been moved for yet.
    public void skipClosedDays() {
        if (status == SaleStatus.OPEN) {
            keepOpen();
        }
    }

    private void keepOpen() {
        admission.skipClosedDays();
        if (isOver()) {
            end();
            return;
        }
        var next = admission.keepTimes();
        if (!shrinkage.confirmed()) {
            effects.commands().add(reduceAllotment());
        }
        if (growsTo != null) {
            effects.commands().add(allotStock());
        }
        dueAt = current().awaitsUnits() ? earlier(next, now.plus(times.answerTimeout())) : next;
    }

    private void end() {
        if (status == SaleStatus.OPEN) {
            status = SaleStatus.CLOSING;
            keepClosing();
        } else {
            returnUnits();
        }
    }

    /// Units that an allocation has asked for are also meant for its wishes, so it waits for them.
    /// A closed pool cannot grow; such units go back with the rest.
    private void keepClosing() {
        if (admission.storesAdmissionsLater()) {
            growsTo = null;
            dueAt = null;
        } else if (growsTo == null) {
            admissionsStored();
            handOutRest();
        } else {
            ask(allotStock());
        }
    }

    /// Every admission has its order. A pool closes by itself at the end, so it may report this
    /// before the timer has ended the sale.
    public void admissionsStored() {
        if (status == SaleStatus.OPEN || status == SaleStatus.CLOSING) {
            status = SaleStatus.SETTLED;
            growsTo = null;
            dueAt = now;
            admission.settled();
        }
    }

    /// A release cannot take the rest of an allocation while it is getting its own units, or after
    /// its end.
    private void handOutRest() {
        boolean isGranting = cancellation == null && wishes.grant();
        var transferTo = leftover.releaseId();
        var target =
                transferTo == null || admission.free() == 0 ? null : records.statusOf(transferTo);
        boolean isForStaff =
                leftover.to() == Leftover.Destination.STAFF || (target != null && target.isOver());
        if (isGranting || admission.awaitsOrders() || target == SaleStatus.ALLOTTING) {
            status = SaleStatus.SETTLED;
            dueAt = now.plus(times.returnInterval());
        } else if (isForStaff && admission.free() > 0) {
            status = SaleStatus.KEPT;
            dueAt = null;
        } else {
            returnUnits();
        }
    }

    void reconsiderKeptUnits() {
        if (status == SaleStatus.KEPT) {
            handOutRest();
        }
    }

    /// Refunds and stock follow as for any cancelled order.
    private SaleCancellation nextStepOf(SaleCancellation running) {
        var later = now.plus(times.returnInterval());
        var orders = records.cancellableOrders(ORDERS_PER_STEP);
        effects.cancelledOrders().addAll(orders);
        if (status == SaleStatus.CLOSING) {
            // Admissions may still become orders, for as long as Redis is down.
            return running.after(List.of(), orders.isEmpty() ? later : now);
        }
        var customers = records.participants(running.toldUntil(), CUSTOMERS_PER_STEP);
        for (var customer : customers) {
            effects.notices()
                    .add(
                            new EventCalledOff(
                                    id,
                                    customer,
                                    0,
                                    plan.name(),
                                    running.message(),
                                    running.requestedAt(),
                                    wine));
        }
        if (!orders.isEmpty() || !customers.isEmpty()) {
            return running.after(customers, now);
        }
        // An order that is being paid is cancelled when its payment has ended.
        return running.after(customers, records.orderCounts().open() > 0 ? later : null);
    }

    // The requests to product-service, and its replies.

    /// Applies a reply of product-service.
    ///
    /// @return false if it is repeated or answers an earlier request; nothing has changed then
    public boolean apply(AllotmentReply reply) {
        if (!awaits(reply)) {
            return false;
        }
        switch (reply) {
            case StockEarmarked earmarked -> earmarked(earmarked.quantity());
            case StockAllotted allotted when status == SaleStatus.ALLOTTING -> allotted(allotted);
            case StockAllotted allotted -> grown(allotted.quantity() - shrinkage.units());
            case AllotmentReduced _ -> shrinkage = shrinkage.asConfirmed();
            case AllotmentRejected rejected -> rejected(rejected.available() - shrinkage.units());
            case AllotmentReturned returned -> {
                status = SaleStatus.CLOSED;
                dueAt = null;
                admission.returned(returned.quantity());
            }
        }
        return true;
    }

    private boolean awaits(AllotmentReply reply) {
        if (reply instanceof AllotmentReduced reduced) {
            return !shrinkage.confirmed() && reduced.quantity() >= shrinkage.units();
        }
        return switch (status) {
            case SCHEDULED -> answers(reply, earmarkStock());
            case ALLOTTING -> answers(reply, allotStock());
            // The units that a sale has ever got only grow, so any answer with more is true.
            case OPEN, CLOSING ->
                    reply instanceof StockAllotted allotted
                            ? allotted.quantity() > plan.quantity() + shrinkage.units()
                                    && (status == SaleStatus.OPEN || growsTo != null)
                            : growsTo != null && answers(reply, allotStock());
            case RETURNING -> answers(reply, returnAllotment());
            case SETTLED, KEPT, CLOSED -> false;
        };
    }

    private static boolean answers(AllotmentReply reply, AllotmentCommand command) {
        return reply.commandId().equals(command.commandId());
    }

    /// An older answer has fewer units. While units are missing, the sale asks again now and then,
    /// in case the news of more units is lost.
    private void earmarked(int units) {
        available = available == null ? units : Math.max(available, units);
        if (available < plan.quantity()) {
            dueBeforeNextStage(times.allotmentRetryDelay());
        } else if (now.isBefore(admission.allotsAt())) {
            dueAt = admission.allotsAt();
        } else {
            requestUnits();
        }
    }

    private void allotted(StockAllotted reply) {
        plan = plan.pricedAt(reply.price());
        wine = reply.wine();
        status = SaleStatus.OPEN;
        available = null;
        admission.allotted();
        keepOpen();
    }

    private void grown(int quantity) {
        int more = quantity - plan.quantity();
        plan = plan.withQuantity(quantity);
        growsTo = growsTo != null && growsTo > quantity ? growsTo : null;
        admission.grown(more);
        goOnWithUnits();
    }

    /// A sale that could not grow goes on with the units that it has. One that has none returns to
    /// its plan, and keeps the units that there are from other buyers.
    private void rejected(int units) {
        available = units;
        if (status == SaleStatus.ALLOTTING) {
            status = SaleStatus.SCHEDULED;
            opensAt = plan.startsAt();
            // The news of more units will carry the id of this command.
            effects.commands().add(earmarkStock());
            dueBeforeNextStage(times.allotmentRetryDelay());
        } else {
            growsTo = null;
            goOnWithUnits();
        }
    }

    private void goOnWithUnits() {
        if (status == SaleStatus.OPEN) {
            keepOpen();
        } else {
            keepClosing();
        }
    }

    private void earmark() {
        effects.commands().add(earmarkStock());
        dueBeforeNextStage(times.answerTimeout());
    }

    private void allot() {
        status = SaleStatus.ALLOTTING;
        requests++;
        ask(allotStock());
    }

    private void returnUnits() {
        if (cancellation == null) {
            wishes.end();
        }
        status = SaleStatus.RETURNING;
        growsTo = null;
        ask(returnAllotment());
    }

    private void newRequest() {
        requests++;
        available = null;
    }

    private void ask(AllotmentCommand command) {
        effects.commands().add(command);
        dueAt = now.plus(times.answerTimeout());
    }

    /// Makes a planned sale due after a delay, but no later than its allotment or its end.
    private void dueBeforeNextStage(Duration delay) {
        var allotsAt = admission.allotsAt();
        dueAt = earlier(now.plus(delay), now.isBefore(allotsAt) ? allotsAt : plan.endsAt());
    }

    // A repeated command has the same id.

    private AllotmentCommand earmarkStock() {
        return new EarmarkStock(
                new CommandId(id + "/earmark/" + requests),
                id,
                requests,
                plan.productId(),
                plan.quantity());
    }

    private AllotmentCommand allotStock() {
        int quantity = Objects.requireNonNullElse(growsTo, plan.quantity()) + shrinkage.units();
        return new AllotStock(
                new CommandId(id + "/allotment/" + requests),
                id,
                plan.productId(),
                quantity,
                plan.price());
    }

    private AllotmentCommand reduceAllotment() {
        return new ReduceAllotment(
                new CommandId(id + "/reduction/" + shrinkage.units()),
                id,
                shrinkage.givenBack(),
                shrinkage.writtenOff(),
                shrinkage.reason());
    }

    /// Repeats what was written off, so that it does not go on sale if this command arrives first.
    private AllotmentCommand returnAllotment() {
        return new ReturnAllotment(
                new CommandId(id + "/return"),
                id,
                leftover.releaseId(),
                shrinkage.writtenOff() == 0 ? null : shrinkage.writtenOff());
    }

    @Nullable LocalizedText wine() {
        return wine;
    }

    SaleStatus status() {
        return status;
    }

    /// Returns whether the sale was closed or its end has passed, even if the timer is late.
    public boolean isOver() {
        return current().isOver(now);
    }

    private boolean hasReturnedUnits() {
        return status == SaleStatus.RETURNING || status == SaleStatus.CLOSED;
    }

    static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    // What the caller stores and sends.

    public Sale current() {
        return new Sale(
                id,
                stored.kind(),
                plan,
                wine,
                leftover,
                status,
                opensAt,
                requests,
                growsTo,
                available,
                shrinkage,
                offers,
                cancellation,
                dueAt,
                stored.createdAt(),
                deletedAt);
    }

    public SaleEffects effects() {
        return effects;
    }
}

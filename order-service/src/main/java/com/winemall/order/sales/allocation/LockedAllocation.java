package com.winemall.order.sales.allocation;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.order.QueueEvent.AllocationEnding;
import com.winemall.contracts.order.QueueEvent.AllocationOffered;
import com.winemall.contracts.order.QueueEvent.AllocationWithdrawn;
import com.winemall.contracts.order.QueueEvent.WishNotGranted;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.EventTimes;
import com.winemall.order.sales.allocation.LogEntry.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rules of an allocation, in the transaction that has locked it. Plain Java: the caller stores
/// the result, and sends its messages with the same commit. A rule that refuses has changed
/// nothing.
public final class LockedAllocation {

    /// Or half of the time to decide, if that is less.
    private static final Duration REMINDER_LEAD = Duration.ofHours(24);

    private final EventId id;
    private final Holdings holdings;
    private final Context context;
    private final Instant now;

    private AllocationPlan plan;
    private Leftover leftover;
    private AllocationStatus status;
    private int requests;
    private @Nullable Integer growsTo;
    private @Nullable Integer available;
    private @Nullable Instant openedAt;
    private boolean reminded;
    private long logged;
    private @Nullable Instant dueAt;

    private final List<LogEntry> log = new ArrayList<>();
    private final List<Order> orders = new ArrayList<>();
    private final List<AllotmentCommand> commands = new ArrayList<>();
    private final List<QueueEvent> notices = new ArrayList<>();

    public LockedAllocation(Allocation stored, Holdings holdings, Context context) {
        this.id = stored.id();
        this.holdings = holdings;
        this.context = context;
        this.now = context.now();
        plan = stored.plan();
        leftover = stored.leftover();
        status = stored.status();
        requests = stored.requests();
        growsTo = stored.growsTo();
        available = stored.available();
        openedAt = stored.openedAt();
        reminded = stored.reminded();
        logged = stored.logged();
        dueAt = stored.dueAt();
    }

    // Time, and product-service's answers.

    /// Does what is due, and repeats a request that was not answered.
    public void handleDue() {
        switch (status) {
            case SHORT, ALLOTTING -> requestUnits();
            case SCHEDULED, OPEN -> keepTimes();
            case GRANTING, KEPT -> grantWishes();
            case RETURNING -> ask(returnAllotment());
            case CLOSED -> {}
        }
    }

    private void requestUnits() {
        if (hasEnded()) {
            returnUnits();
            return;
        }
        if (status == AllocationStatus.SHORT) {
            status = AllocationStatus.ALLOTTING;
            requests++;
        }
        ask(allotStock());
    }

    /// @return false if the reply is to another than the last request; nothing has changed then
    public boolean apply(AllotmentReply reply) {
        var awaited = status == AllocationStatus.RETURNING ? returnAllotment() : allotStock();
        boolean isAsking = current().awaitsUnits() || status == AllocationStatus.RETURNING;
        if (!isAsking || !reply.commandId().equals(awaited.commandId())) {
            return false;
        }
        switch (reply) {
            case StockAllotted allotted -> allotted(allotted);
            case AllotmentRejected rejected -> rejected(rejected);
            case StockEarmarked _ -> throw new IllegalStateException(id + " awaits no earmark");
            case AllotmentReturned returned -> {
                status = AllocationStatus.CLOSED;
                dueAt = null;
                note(Action.RETURNED, null, returned.quantity(), null);
            }
        }
        return true;
    }

    private void allotted(StockAllotted reply) {
        plan = plan.with(reply.quantity(), reply.price());
        growsTo = null;
        available = null;
        if (status == AllocationStatus.ALLOTTING) {
            status = AllocationStatus.SCHEDULED;
        }
        note(Action.ALLOTTED, null, plan.quantity(), null);
        keepTimes();
    }

    /// An allocation that could not grow goes on with the units that it has. One that has none
    /// keeps those that there are from other buyers; its next request finds them.
    private void rejected(AllotmentRejected reply) {
        growsTo = null;
        available = reply.available();
        if (status == AllocationStatus.ALLOTTING) {
            status = AllocationStatus.SHORT;
            commands.add(earmarkStock());
            dueAt = now.plus(context.eventTimes().allotmentRetryDelay());
        } else {
            keepTimes();
        }
    }

    private void keepTimes() {
        if (hasEnded()) {
            // Units that were asked for are for the wishes too, so they wait for the answer.
            if (growsTo == null) {
                status = AllocationStatus.GRANTING;
                note(Action.ENDED, null, free(), null);
                grantWishes();
            }
        } else if (status == AllocationStatus.SCHEDULED && now.isBefore(plan.startsAt())) {
            dueAt = plan.startsAt();
        } else {
            if (status == AllocationStatus.SCHEDULED) {
                sendOffers();
            }
            if (!reminded && !now.isBefore(reminderTime())) {
                remind();
            }
            dueAt = reminded ? plan.endsAt() : reminderTime();
        }
        if (growsTo != null) {
            ask(allotStock());
        }
    }

    private void sendOffers() {
        status = AllocationStatus.OPEN;
        openedAt = now;
        note(Action.OPENED, null, holdings.listed(), null);
        holdings.shares().forEach(this::offer);
    }

    private void offer(Share share) {
        if (status == AllocationStatus.OPEN && !share.removed()) {
            notices.add(
                    new AllocationOffered(
                            id,
                            share.customerId(),
                            logged,
                            plan.name(),
                            share.quantity(),
                            price(),
                            plan.endsAt(),
                            now));
        }
    }

    private Instant reminderTime() {
        var half = Duration.between(Objects.requireNonNull(openedAt), plan.endsAt()).dividedBy(2);
        return plan.endsAt().minus(Collections.min(List.of(half, REMINDER_LEAD)));
    }

    /// A customer who has taken a part, or has declined, has decided.
    private void remind() {
        reminded = true;
        for (var share : holdings.shares()) {
            var customer = share.customerId();
            boolean hasDecided = share.declined() || holdings.ordered(customer, Action.TAKEN) > 0;
            if (share.quantity() > 0 && !hasDecided && !share.removed() && !share.hasLeft()) {
                note(Action.REMINDED, customer, share.quantity(), null);
                notices.add(
                        new AllocationEnding(
                                id,
                                customer,
                                logged,
                                plan.name(),
                                share.quantity(),
                                price(),
                                plan.endsAt(),
                                now));
            }
        }
    }

    /// Units of orders that are not paid come back, so this goes on until all are settled. A
    /// release cannot take the rest while it is getting its own units, or after its end.
    private void grantWishes() {
        holdings.deal(free())
                .forEach((customer, units) -> place(Action.GRANTED, customer, units, null, null));
        var releaseId = leftover.releaseId();
        var heir = releaseId == null || free() == 0 ? null : context.releases().apply(releaseId);
        boolean isForStaff =
                leftover.to() == Leftover.Destination.STAFF || (heir != null && heir.isOver());
        if (!holdings.isSettled() || heir == EventStatus.ALLOTTING) {
            status = AllocationStatus.GRANTING;
            dueAt = now.plus(context.eventTimes().returnInterval());
        } else if (isForStaff && free() > 0) {
            status = AllocationStatus.KEPT;
            dueAt = null;
        } else {
            returnUnits();
        }
    }

    private void returnUnits() {
        for (var share : holdings.shares()) {
            var customer = share.customerId();
            if (share.wished() > 0
                    && holdings.last(customer, it -> it.action() != Action.TAKEN).isEmpty()) {
                notices.add(new WishNotGranted(id, customer, logged, plan.name(), now));
            }
        }
        status = AllocationStatus.RETURNING;
        ask(returnAllotment());
    }

    private void ask(AllotmentCommand command) {
        commands.add(command);
        dueAt = now.plus(context.eventTimes().answerTimeout());
    }

    // A repeated command has the same id.
    private AllotmentCommand allotStock() {
        var commandId = new CommandId(id + "/allotment/" + requests);
        int quantity = Objects.requireNonNullElse(growsTo, plan.quantity());
        return new AllotStock(commandId, id, plan.productId(), quantity, plan.price());
    }

    private AllotmentCommand earmarkStock() {
        var commandId = new CommandId(id + "/earmark/" + requests);
        return new EarmarkStock(commandId, id, requests, plan.productId(), plan.quantity());
    }

    private AllotmentCommand returnAllotment() {
        return new ReturnAllotment(new CommandId(id + "/return"), id, leftover.releaseId());
    }

    // The merchant.

    /// Replaces the list. Customers whose quantity changes while it is open are told. A customer
    /// who is left out keeps what was ordered, and can neither take nor wish.
    ///
    /// @param list the quantity of each customer
    public Optional<Refusal> setList(SequencedMap<CustomerId, Integer> list, String staff) {
        if (status.isOver() || hasEnded()) {
            return wrongStatus("The list cannot change after the end");
        }
        List<Share> next = new ArrayList<>();
        for (var row : list.entrySet()) {
            int taken = holdings.drawn(row.getKey(), Action.TAKEN);
            if (row.getValue() < taken) {
                return Optional.of(new Refusal.LessThanTaken(next.size(), taken));
            }
            var before = holdings.shareOf(row.getKey());
            next.add(
                    before == null
                            ? Share.of(row.getKey(), next.size(), row.getValue())
                            : before.listed(next.size(), row.getValue()));
        }
        List<Share> dropped = new ArrayList<>();
        for (var share : holdings.shares()) {
            var customer = share.customerId();
            if (list.containsKey(customer)) {
                continue;
            }
            if (holdings.last(customer, Draw::hasUnits).isPresent()) {
                next.add(share.unlisted(next.size(), holdings.drawn(customer, Action.TAKEN)));
            } else {
                dropped.add(share);
            }
        }
        int wanted = next.stream().mapToInt(Share::quantity).sum();
        int most = plan.quantity() - holdings.given();
        if (wanted > most) {
            return Optional.of(new Refusal.TooFewUnits(wanted, most));
        }
        dropped.forEach(share -> unlist(share.customerId(), staff));
        next.forEach(share -> list(share, staff));
        return Optional.empty();
    }

    private void list(Share share, String staff) {
        var before = holdings.shareOf(share.customerId());
        holdings.put(share);
        if (share.removed()) {
            // No mail: that of a withdrawn offer says that nothing is owed.
            if (before != null && !before.removed()) {
                note(Action.UNLISTED, share.customerId(), 0, staff);
            }
        } else if (before == null || before.removed() || before.quantity() != share.quantity()) {
            note(Action.LISTED, share.customerId(), share.quantity(), staff);
            offer(share);
        }
    }

    private void unlist(CustomerId customer, String staff) {
        holdings.remove(customer);
        note(Action.UNLISTED, customer, 0, staff);
        if (status == AllocationStatus.OPEN) {
            notices.add(new AllocationWithdrawn(id, customer, logged, plan.name(), now));
        }
    }

    /// A larger quantity counts once product-service has set the units aside.
    public Optional<Refusal> replan(AllocationPlan next) {
        if (status.isOver() || hasEnded()) {
            return wrongStatus("The plan cannot change after the end");
        }
        if (current().awaitsUnits()) {
            return wrongStatus("Units are being set aside; try again in a moment");
        }
        if (status.hasUnits() && !next.canGrowFrom(plan)) {
            return wrongStatus(
                    "The units are set aside: wine and price stay, and the quantity can only grow");
        }
        if (status == AllocationStatus.OPEN && !next.keepsTheOffersOf(plan)) {
            return wrongStatus(
                    "The offers were sent: name and start stay, and the end can only be later");
        }
        if (next.quantity() < holdings.listed()) {
            return Optional.of(new Refusal.TooFewUnits(holdings.listed(), next.quantity()));
        }
        if (status.hasUnits() && next.quantity() > plan.quantity()) {
            growsTo = next.quantity();
            requests++;
        }
        reminded = reminded && next.endsAt().equals(plan.endsAt());
        plan = status.hasUnits() ? next.with(plan.quantity(), plan.price()) : next;
        handleDue();
        return Optional.empty();
    }

    /// Sends the offers now, or as soon as it has its units.
    public Optional<Refusal> open() {
        if (status.isOver() || hasEnded()) {
            return wrongStatus("The allocation has ended");
        }
        if (now.isBefore(plan.startsAt())) {
            plan = plan.between(now, plan.endsAt());
        }
        handleDue();
        return Optional.empty();
    }

    /// Ends the time to decide now.
    public void close() {
        if (!status.isOver() && !hasEnded()) {
            plan = plan.between(Collections.min(List.of(plan.startsAt(), now)), now);
            handleDue();
        }
    }

    /// Takes all offers back and returns the units to the stock, unless there is an order.
    public Optional<Refusal> withdraw(String staff) {
        if (holdings.units(_ -> true) > 0) {
            return Optional.of(new Refusal.HasOrders());
        }
        holdings.shares().forEach(share -> unlist(share.customerId(), staff));
        if (status != AllocationStatus.RETURNING && status != AllocationStatus.CLOSED) {
            leftover = Leftover.FOR_SALE;
            growsTo = null;
            returnUnits();
        }
        return Optional.empty();
    }

    public Optional<Refusal> choose(Leftover next) {
        if (status == AllocationStatus.RETURNING || status == AllocationStatus.CLOSED) {
            return wrongStatus("The rest has left the allocation");
        }
        leftover = next;
        if (status == AllocationStatus.KEPT) {
            grantWishes();
        }
        return Optional.empty();
    }

    /// Places an order for a customer, of units that no share and no order has.
    public Placing give(CustomerId customer, int quantity, String staff) {
        if (!status.hasUnits()) {
            return refused(new Refusal.WrongStatus(status, "The allocation has no units"));
        }
        if (quantity > free()) {
            return refused(new Refusal.TooFewUnits(quantity, free()));
        }
        if (holdings.shareOf(customer) == null) {
            holdings.put(Share.of(customer, holdings.shares().size(), 0));
        }
        var draw = place(Action.GIVEN, customer, quantity, null, staff);
        if (status == AllocationStatus.KEPT) {
            grantWishes();
        }
        return new Placing.Placed(draw);
    }

    // The customer.

    /// Orders units of the customer's share. If the order ends, they can be taken again.
    ///
    /// @param key a repeated request with the same key gets the same order
    public Placing take(CustomerId customer, int quantity, @Nullable String key) {
        var repeated = holdings.last(customer, it -> key != null && key.equals(it.requestKey()));
        if (repeated.isPresent()) {
            return repeated.get().quantity() == quantity
                    ? new Placing.Placed(repeated.get())
                    : refused(new Refusal.KeyReused());
        }
        var refusal = whyNot(customer).or(() -> whyNotTaken(customer, quantity));
        if (refusal.isPresent()) {
            return refused(refusal.get());
        }
        holdings.put(shareOf(customer).declining(false));
        return new Placing.Placed(place(Action.TAKEN, customer, quantity, key, null));
    }

    private Optional<Refusal> whyNotTaken(CustomerId customer, int quantity) {
        int share = shareOf(customer).quantity();
        int left = share - holdings.ordered(customer, Action.TAKEN);
        var last = holdings.last(customer, it -> it.action() == Action.TAKEN && it.isLive());
        if (share == 0) {
            return Optional.of(new Refusal.NoShare());
        }
        if (last.isPresent() && (left == 0 || last.get().state() == Draw.State.UNPAID)) {
            return Optional.of(new Refusal.TakenBefore(last.get().orderId()));
        }
        if (quantity > left) {
            return Optional.of(new Refusal.MoreThanTheShare(left));
        }
        return quantity > share - holdings.drawn(customer, Action.TAKEN)
                ? Optional.of(new Refusal.NotBackYet())
                : Optional.empty();
    }

    /// Ends the reminders. The share stays the customer's until the end.
    public Optional<Refusal> decline(CustomerId customer) {
        var refusal = whyNot(customer);
        if (refusal.isEmpty() && !shareOf(customer).declined()) {
            var share = shareOf(customer).declining(true);
            holdings.put(share);
            int left = share.quantity() - holdings.ordered(customer, Action.TAKEN);
            note(Action.DECLINED, customer, left, null);
        }
        return refusal;
    }

    /// @param quantity 0 withdraws the wish, which is possible until something of it is granted
    public Optional<Refusal> wish(CustomerId customer, int quantity) {
        if (holdings.last(customer, it -> it.action() == Action.GRANTED).isPresent()) {
            return Optional.of(new Refusal.WishGranted());
        }
        var refusal = whyNot(customer).filter(it -> quantity > 0 || !(it instanceof Refusal.Ended));
        if (refusal.isEmpty() && shareOf(customer).wished() != quantity) {
            holdings.put(shareOf(customer).wishing(quantity));
            note(Action.WISHED, customer, quantity, null);
        }
        return refusal;
    }

    /// Before the offers are sent, the answer does not tell who is on the list.
    private Optional<Refusal> whyNot(CustomerId customer) {
        var share = holdings.shareOf(customer);
        if (openedAt == null || share == null || share.removed()) {
            return Optional.of(current().refusalWithoutShare(now));
        }
        return current().isOpen(now)
                ? Optional.empty()
                : Optional.of(new Refusal.Ended(plan.endsAt()));
    }

    /// A customer who has not asked for the order just now gets the longer time to pay.
    private Draw place(
            Action action,
            CustomerId customer,
            int quantity,
            @Nullable String key,
            @Nullable String staff) {
        var orderId = new OrderId(context.ids().get());
        orders.add(
                Order.admitted(
                                orderId,
                                customer,
                                LineItem.ordered(plan.productId(), quantity, null),
                                action == Action.TAKEN
                                        ? WhenOutOfStock.CANCEL
                                        : WhenOutOfStock.RESERVE,
                                id,
                                context.orderTimes(),
                                now)
                        .payableWithin(plan.paymentWindow()));
        log.add(new LogEntry(++logged, now, action, customer, quantity, orderId, key, staff));
        var draw = new Draw(logged, action, customer, orderId, quantity, key, Draw.State.UNPAID);
        holdings.add(draw);
        return draw;
    }

    private void note(
            Action action, @Nullable CustomerId customer, int quantity, @Nullable String staff) {
        log.add(new LogEntry(++logged, now, action, customer, quantity, null, null, staff));
    }

    private boolean hasEnded() {
        return !now.isBefore(plan.endsAt());
    }

    private int free() {
        return holdings.free(current());
    }

    private long price() {
        return Objects.requireNonNull(plan.price());
    }

    private Share shareOf(CustomerId customer) {
        return Objects.requireNonNull(holdings.shareOf(customer));
    }

    private Optional<Refusal> wrongStatus(String what) {
        return Optional.of(new Refusal.WrongStatus(status, what));
    }

    private static Placing refused(Refusal why) {
        return new Placing.Refused(why);
    }

    // What the caller stores and sends.

    public Allocation current() {
        return new Allocation(
                id, plan, leftover, status, requests, growsTo, available, openedAt, reminded,
                logged, dueAt);
    }

    public Holdings holdings() {
        return holdings;
    }

    public List<LogEntry> newLogEntries() {
        return log;
    }

    public List<Order> placedOrders() {
        return orders;
    }

    public List<AllotmentCommand> commands() {
        return commands;
    }

    /// For mails to customers.
    public List<QueueEvent> notices() {
        return notices;
    }

    /// @param now read after the lock
    /// @param ids for new orders
    /// @param releases reads the status of the release that is to get the rest
    public record Context(
            Instant now,
            Supplier<UUID> ids,
            EventTimes eventTimes,
            OrderTimes orderTimes,
            Function<EventId, EventStatus> releases) {}

    /// The result of a request for an order.
    public sealed interface Placing {

        record Placed(Draw draw) implements Placing {}

        record Refused(Refusal why) implements Placing {}
    }
}

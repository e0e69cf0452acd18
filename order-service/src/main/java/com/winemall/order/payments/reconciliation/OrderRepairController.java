package com.winemall.order.payments.reconciliation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.LostOrders;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.core.Charge;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.PaymentProvider;
import com.winemall.order.orders.core.PaymentProvider.Intent;
import com.winemall.order.orders.core.PaymentProvider.LedgerUnavailable;
import com.winemall.order.orders.core.PaymentProvider.Money;
import com.winemall.order.orders.core.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.PaymentProvider.Refunded;
import com.winemall.order.orders.core.PaymentProvider.Released;
import com.winemall.order.orders.core.RepairRules.Keeping;
import com.winemall.starter.audit.Repairs;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// This service's part in the repair of an order, which order-orchestrator leads (ADR 69). The
/// gateway has no route to it.
@RestController
@RequestMapping("/repairs/orders/{id}")
class OrderRepairController {

    private final ProviderLedger ledger;
    private final PaymentProvider provider;
    private final OrderBatches batches;
    private final LostOrders lostOrders;

    OrderRepairController(
            ProviderLedger ledger,
            PaymentProvider provider,
            OrderBatches batches,
            LostOrders lostOrders) {
        this.ledger = ledger;
        this.provider = provider;
        this.batches = batches;
        this.lostOrders = lostOrders;
    }

    @GetMapping
    OrderAndMoney find(@PathVariable UUID id) {
        var intent = intentOf(id);
        return new OrderAndMoney(
                batches.change(new OrderId(id), it -> KnownOrder.of(it, intent)).orElse(null),
                intent == null ? 0 : intent.atProvider());
    }

    @PostMapping("/keeping")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void keep(@PathVariable UUID id, @Valid @RequestBody KeepOrder body) {
        var intent = intentOf(id);
        var isKept =
                batches.change(
                        new OrderId(id),
                        it -> it.repairs().keep(intent, body.refunded(), body.restocked()));
        if (!isKept.orElse(false)) {
            throw Repairs.outdated();
        }
    }

    @PostMapping("/end")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void end(@PathVariable UUID id, @Valid @RequestBody EndOrder body) {
        var order = new OrderId(id);
        var intent = intentOf(id);
        var customer = body.customerId();
        if (customer == null) {
            returnDirectly(order, intent);
        } else if (!lostOrders.cancel(order, customer, body.lines(), intent, body.message())
                && !batches.change(order, it -> it.repairs().end(intent, body.message()))
                        .orElseThrow()) {
            throw Repairs.outdated();
        }
    }

    /// A payment needs an order, and an order needs a customer. So nothing is stored about money
    /// whose customer no service knows. The name of the refund keeps it from being made twice.
    private void returnDirectly(OrderId order, @Nullable Intent intent) {
        if (intent == null || intent.atProvider() == 0) {
            return;
        }
        var charge = new Charge(order, intent.amount(), 1, intent.reference());
        long left = intent.atProvider();
        Object answer =
                intent.money() == Money.AUTHORIZED
                        ? provider.release(charge)
                        : provider.refund(charge, new RefundRequest("rest", left, left));
        if (!(answer instanceof Released
                || answer instanceof Refunded
                || answer instanceof RefundPending)) {
            throw unavailable(answer.toString());
        }
    }

    private @Nullable Intent intentOf(UUID id) {
        try {
            return ledger.intentOf(new OrderId(id)).orElse(null);
        } catch (LedgerUnavailable e) {
            throw unavailable(e.toString());
        }
    }

    private static ProblemException unavailable(String answer) {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE,
                "The call to the payment provider failed: " + answer);
    }

    /// @param order absent if this service does not have it
    /// @param atProvider the money that the provider has reserved, or taken and not refunded, in
    ///   minor units
    record OrderAndMoney(@Nullable KnownOrder order, long atProvider) {}

    /// @param sagaVersion of the last outcome that the order has applied
    /// @param unrecordedRefund in minor units
    record KnownOrder(
            OrderEvent placed,
            OrderStatus status,
            @Nullable CancelReason reason,
            List<LineItem> lines,
            long discount,
            long sagaVersion,
            Keeping keeping,
            long unrecordedRefund) {

        static KnownOrder of(LockedOrder locked, @Nullable Intent intent) {
            var order = locked.order();
            var rules = locked.repairs();
            return new KnownOrder(
                    rules.placed(),
                    order.status(),
                    order.reason(),
                    order.lines(),
                    order.bill().discount(),
                    order.sagaVersion(),
                    rules.keeping(intent),
                    intent == null ? 0 : rules.unrecordedRefund(intent));
        }
    }

    /// @param refunded the units that the stock has taken back, and the order still has
    record KeepOrder(@NotNull List<OrderLine> refunded, boolean restocked) {}

    /// @param customerId absent if the order is lost, and no service knows its customer
    /// @param lines of an order that is lost
    /// @param message for the customer
    record EndOrder(
            @Nullable CustomerId customerId,
            @NotNull List<OrderLine> lines,
            @NotNull String message) {}
}

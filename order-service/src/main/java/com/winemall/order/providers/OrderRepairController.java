package com.winemall.order.providers;

import com.winemall.audit.order.OrderRepairApi;
import com.winemall.audit.order.OrderSnapshot;
import com.winemall.audit.repair.RepairService;
import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderRecoveryService;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderRepairController implements OrderRepairApi {

    private final LedgerReconciler ledger;
    private final PaymentProvider provider;
    private final OrderChangeService orderChanges;
    private final OrderRecoveryService lostOrders;

    OrderRepairController(
            LedgerReconciler ledger,
            PaymentProvider provider,
            OrderChangeService orderChanges,
            OrderRecoveryService lostOrders) {
        this.ledger = ledger;
        this.provider = provider;
        this.orderChanges = orderChanges;
        this.lostOrders = lostOrders;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderAndMoney find(UUID id) {
        var intent = intentOf(id);
        return new OrderAndMoney(
                orderChanges.change(new OrderId(id), it -> describe(it, intent)).orElse(null),
                intent == null ? 0 : intent.providerBalance());
    }

    @RolesAllowed("ADMIN")
    @Override
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void keep(UUID id, KeepOrder body) {
        var intent = intentOf(id);
        var isKept =
                orderChanges.change(
                        new OrderId(id),
                        it -> it.repairs().keep(intent, body.refunded(), body.restocked()));
        if (!isKept.orElse(false)) {
            throw RepairService.outdated();
        }
    }

    @RolesAllowed("ADMIN")
    @Override
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void end(UUID id, EndOrder body) {
        var order = new OrderId(id);
        var intent = intentOf(id);
        var customer = body.customerId();
        if (customer == null) {
            returnDirectly(order, intent);
        } else if (!lostOrders.cancel(order, customer, body.lines(), intent, body.message())
                && !orderChanges
                        .change(order, it -> it.repairs().end(intent, body.message()))
                        .orElseThrow()) {
            throw RepairService.outdated();
        }
    }

    /// A payment needs an order, and an order needs a customer. So nothing is stored about money
    /// whose customer no service knows. The name of the refund keeps it from being made twice.
    private void returnDirectly(OrderId order, @Nullable Intent intent) {
        if (intent == null || intent.providerBalance() == 0) {
            return;
        }
        var charge = new Charge(order, intent.amount(), 1, intent.reference());
        long remaining = intent.providerBalance();
        Object response =
                intent.status() == IntentStatus.AUTHORIZED
                        ? provider.voidAuthorization(charge)
                        : provider.refund(charge, new RefundRequest("rest", remaining, remaining));
        if (!(response instanceof Voided
                || response instanceof Refunded
                || response instanceof RefundPending)) {
            throw unavailable(response.toString());
        }
    }

    private @Nullable Intent intentOf(UUID id) {
        try {
            return ledger.intentOf(new OrderId(id)).orElse(null);
        } catch (LedgerUnavailableException e) {
            throw unavailable(e.toString());
        }
    }

    private static ProblemException unavailable(String response) {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE,
                "The request to the payment provider failed: " + response);
    }

    private static OrderSnapshot describe(LockedOrder locked, @Nullable Intent intent) {
        var order = locked.order();
        var rules = locked.repairs();
        var lines = order.lines();
        var keepOption =
                switch (rules.keepOption(intent)) {
                    case NOT_POSSIBLE -> OrderSnapshot.KeepOption.NOT_POSSIBLE;
                    case AS_IT_IS -> OrderSnapshot.KeepOption.AS_IT_IS;
                    case ACCEPT_PAYMENT -> OrderSnapshot.KeepOption.ACCEPT_PAYMENT;
                    case RECORD_REFUND -> OrderSnapshot.KeepOption.RECORD_REFUND;
                };
        return new OrderSnapshot(
                rules.placed(),
                order.status().isDispatched(),
                order.progress().reason(),
                lines.stream()
                        .map(it -> new AdjustedLine(it.productId(), it.quantity(), it.writtenOff()))
                        .toList(),
                lines.stream().filter(it -> it.title() != null).map(LineItem::priced).toList(),
                order.bill().discount(),
                order.bill().couponDiscount(),
                order.progress().sagaVersion(),
                keepOption,
                intent == null ? 0 : rules.unrecordedRefund(intent));
    }
}

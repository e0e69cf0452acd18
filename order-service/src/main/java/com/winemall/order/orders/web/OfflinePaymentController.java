package com.winemall.order.orders.web;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderLimitPolicy;
import com.winemall.order.orders.OrderRepository;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.PayerListener;
import com.winemall.order.orders.PickupCodeGenerator;
import com.winemall.order.orders.ResponseTimeoutPolicy;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.Choice;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.TermsVersionResolver;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Tag(name = "OfflinePayment")
class OfflinePaymentController {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final OrderWatcherRegistry watchers;
    private final ResponseTimeoutPolicy timeouts;
    private final PaymentMethodPolicy paymentMethodPolicy;
    private final OrderLimitPolicy limits;
    private final LongHoldPolicy longHolds;
    private final TermsVersionResolver termsVersions;
    private final DataLossGate dataLossGate;
    private final PayerListener payers;
    private final CurrentSettings currentSettings;
    private final Supplier<OrderSettings> settings;

    OfflinePaymentController(
            OrderRepository orders,
            OrderChangeService orderChanges,
            OrderWatcherRegistry watchers,
            ResponseTimeoutPolicy timeouts,
            PaymentMethodPolicy paymentMethodPolicy,
            OrderLimitPolicy limits,
            LongHoldPolicy longHolds,
            TermsVersionResolver termsVersions,
            DataLossGate dataLossGate,
            PayerListener payers,
            CurrentSettings currentSettings,
            Supplier<OrderSettings> settings) {
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.watchers = watchers;
        this.timeouts = timeouts;
        this.paymentMethodPolicy = paymentMethodPolicy;
        this.limits = limits;
        this.longHolds = longHolds;
        this.termsVersions = termsVersions;
        this.dataLossGate = dataLossGate;
        this.payers = payers;
        this.currentSettings = currentSettings;
        this.settings = settings;
    }

    /// @param id the order ID
    @Operation(
            summary = "Select an offline payment method",
            description =
                    """
                    The order's customer or `SUPPORT` selects `AT_PICKUP` or `TRANSFER`, and the
                    order stays `NOTPAYED`. With `AT_PICKUP`, the customer gets a `pickupCode` and
                    the order cannot be shipped. Group restrictions and limits do not apply to
                    `SUPPORT`. After five selections, fails with `PAYMENT_METHOD_NOT_OFFERED`.

                    Only the first selection moves `paymentDueAt`, and later extension requests are
                    rejected. Returns 503 until the stock reservation has been extended. The first
                    selection requires a confirmed email address; otherwise the customer gets
                    `EMAIL_NOT_CONFIRMED` and `SUPPORT` gets `CUSTOMER_NOT_CONFIRMED`.
                    """)
    @RolesAllowed({"CUSTOMER", "CELLAR", "SUPPORT"})
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 EMAIL_NOT_CONFIRMED",
        "404 ORDER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 CUSTOMER_NOT_CONFIRMED",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NOT_PAYABLE",
        "409 ORDERING_PAUSED",
        "409 BACKORDER_LIMIT_REACHED",
        "409 SHOP_ON_HOLIDAY",
        "409 TOTAL_INCREASED",
        "409 UNPAID_LIMIT_REACHED",
        "409 PAYMENT_METHOD_NOT_OFFERED",
        "410 PAYMENT_WINDOW_CLOSED",
        "503 PAYMENT_UNAVAILABLE",
        "503 SELLING_STOPPED"
    })
    @PutMapping("/api/orders/{id}/payment-method")
    OrderView choose(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody PaymentMethodChoice body) {
        dataLossGate.requireNoDataLoss();
        var choice = choiceOf(body);
        Predicate<Order> mayChoose = it -> isOwn(it, caller) || caller.has(Role.SUPPORT);
        orders.find(new OrderId(id))
                .filter(mayChoose.and(it -> it.offlinePayment() == null))
                .ifPresent(it -> longHolds.requireConfirmedAddress(it, caller));
        var order =
                orderChanges
                        .change(new OrderId(id), mayChoose, it -> apply(it, choice, caller))
                        .orElseThrow(() -> OrderProblem.notFound(id));
        if (isOwn(order, caller)) {
            payers.paying(order, caller.mailboxHash());
        }
        return OrderView.of(order.offline().awaitsLongerHold() ? awaitHold(order) : order, caller);
    }

    private Choice choiceOf(PaymentMethodChoice body) {
        if (body.method() == PaymentMethod.PROVIDER) {
            throw ProblemException.invalid("method", "must be AT_PICKUP or TRANSFER");
        }
        var terms = termsVersions.resolve(body.termsVersion());
        var current = settings.get();
        return new Choice(
                body.method(),
                currentSettings.get().paymentMethods().timeFor(body.method()),
                PickupCodeGenerator.next(),
                body.fulfilment() == null
                        ? null
                        : body.fulfilment()
                                .resolve(
                                        current.fulfilment(),
                                        current.law().country(),
                                        "fulfilment."),
                terms,
                body.confirmedAge(),
                body.expectedTotal());
    }

    private Order apply(LockedOrder locked, Choice choice, Caller caller) {
        var order = locked.order();
        if (isOwn(order, caller)) {
            paymentMethodPolicy.require(choice.method(), order, caller.groups());
            limits.checkOfflinePayment(order)
                    .ifPresent(rejection -> {
                        throw OrderProblem.of(rejection);
                    });
        } else {
            paymentMethodPolicy.requireForStaff(choice.method(), order);
        }
        locked.offlinePayment()
                .choose(choice)
                .ifPresent(rejection -> {
                    throw OrderProblem.of(rejection);
                });
        return order;
    }

    private Order awaitHold(Order before) {
        watchers.await(before, it -> !it.offline().awaitsLongerHold(), timeouts.payment());
        var order = orders.find(before.id()).orElseThrow();
        if (order.offline().awaitsLongerHold()) {
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "The stock hold has not been extended yet. Retry the request");
        }
        if (order.status().isEnded()) {
            throw OrderProblem.of(
                    order.status() == OrderStatus.TIMEOUT
                            ? new PayOrder.Outcome.DeadlinePassed(order)
                            : new PayOrder.Outcome.NotPayable(order));
        }
        return order;
    }

    private static boolean isOwn(Order order, Caller caller) {
        return order.customerId().equals(caller.id());
    }

    /// A request to pay an order at pick-up or by bank transfer.
    ///
    /// @param method the offline payment method: `AT_PICKUP` or `TRANSFER`
    /// @param fulfilment a pick-up or delivery choice to save in the same request
    /// @param termsVersion the version of the terms of sale shown to the customer, for an order
    ///   created without a checkout
    /// @param confirmedAge the minimum age that the customer confirmed, in years
    /// @param expectedTotal the total that the customer agreed to, in minor units of the shop's
    ///   currency
    record PaymentMethodChoice(
            @NotNull PaymentMethod method,
            @Nullable @Valid NewFulfilment fulfilment,
            @Nullable @Size(min = 1, max = 40) String termsVersion,
            @Nullable @Min(18) @Max(25) Integer confirmedAge,
            @Nullable Long expectedTotal)
            implements StrictBody {}
}

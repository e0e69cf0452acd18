package com.winemall.order.orders.payments;

import static com.winemall.order.orders.web.OrderProblem.rejected;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.CheckoutGroupCommitter;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.payments.PayOrder.Outcome;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentPage;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.core.rules.PaymentRules;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.TermsVersionResolver;
import com.winemall.starter.web.BackpressureException;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

@RestController
class PaymentController {

    private final OrderRepository orders;
    private final PaymentMethodPolicy methods;
    private final TermsVersionResolver termsVersions;
    private final Supplier<OrderSettings> settings;
    private final PayOrderHandler payHandler;
    private final PaymentProvider provider;
    private final DataLossGate dataLossGate;
    private final CheckoutGroupCommitter groupCommitter;
    private final PayerListener payers;
    private final OrderViewAssembler views;

    PaymentController(
            OrderRepository orders,
            PaymentMethodPolicy methods,
            TermsVersionResolver termsVersions,
            Supplier<OrderSettings> settings,
            PayOrderHandler payHandler,
            PaymentProvider provider,
            DataLossGate dataLossGate,
            CheckoutGroupCommitter groupCommitter,
            PayerListener payers,
            OrderViewAssembler views) {
        this.orders = orders;
        this.methods = methods;
        this.termsVersions = termsVersions;
        this.settings = settings;
        this.payHandler = payHandler;
        this.provider = provider;
        this.dataLossGate = dataLossGate;
        this.groupCommitter = groupCommitter;
        this.payers = payers;
        this.views = views;
    }

    /// @param id the order ID
    @Operation(
            summary = "Create a payment session",
            description =
                    """
                    Starts a payment with the provider. Only the order's customer can pay.
                    `fulfilment` is validated and saved as in `PUT /api/orders/{id}/fulfilment`
                    before the amount is fixed, and stays saved after `PAYMENT_UNAVAILABLE`.

                    Redirect the browser to `url`. If the provider uses a checkout script, `url` is
                    `/pay/{id}` and `parameters` configures the script. The browser returns to
                    `/orders/{id}?paymentKey=…&amount=…`; send `paymentKey` as `token` to `POST
                    /api/orders/{id}/payment`. The order total is charged, regardless of the amount
                    in the return URL.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 ORDER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NOT_PAYABLE",
        "409 PAYMENTS_NOT_SET_UP",
        "409 TOTAL_INCREASED",
        "409 PAYMENT_METHOD_NOT_OFFERED",
        "410 PAYMENT_WINDOW_CLOSED",
        "503 PAYMENT_UNAVAILABLE",
        "503 SELLING_STOPPED"
    })
    @SafeToRepeat
    @PostMapping("/api/orders/{id}/payment-sessions")
    @ResponseStatus(HttpStatus.CREATED)
    PaymentSession start(
            Caller caller,
            @PathVariable UUID id,
            @Valid @RequestBody(required = false) @Nullable Start body,
            HttpServletRequest request) {
        requireProvider(caller, id);
        dataLossGate.requireNoDataLoss();
        var terms = termsVersions.resolve(body == null ? null : body.termsVersion());
        var age = body == null ? null : body.confirmedAge();
        var fulfilment = resolve(body == null ? null : body.fulfilment());
        boolean opensWindow = body != null && Boolean.TRUE.equals(body.opensWindow());
        var checkout =
                groupCommitter
                        .change(
                                new OrderId(id),
                                caller.id(),
                                it -> {
                                    var rejection = it.payment().checkOut(fulfilment, terms, age);
                                    if (opensWindow && rejection.isEmpty()) {
                                        markInProgress(it.payment());
                                    }
                                    return new CheckedOut(it.order(), rejection.orElse(null));
                                })
                        .orElseThrow(() -> OrderProblem.notFound(id));
        if (checkout.rejection() != null) {
            throw OrderProblem.of(checkout.rejection());
        }
        var order = checkout.order();
        payers.paying(order, caller.mailboxHash());
        var charge = new Charge(order.id(), order.total(), 1, null);
        return switch (provider.begin(charge, pageOf(order, request))) {
            case PaymentPage(var url, var parameters) ->
                    new PaymentSession(url, charge.amount(), parameters);
            case NotProcessed _ -> {
                groupCommitter.change(
                        order.id(),
                        caller.id(),
                        it -> {
                            it.payment().providerUnavailable();
                            return it.order();
                        });
                throw OrderProblem.of(new Outcome.Unavailable(order));
            }
        };
    }

    /// A payment that waits at the gateway has not reached this service, so its browser reports it.
    private void markInProgress(PaymentRules payment) {
        if (payHandler.hasQueue()) {
            payment.queued();
        } else {
            payment.providerPopupOpened();
        }
    }

    private @Nullable Fulfilment resolve(@Nullable NewFulfilment fulfilment) {
        var shop = settings.get();
        return fulfilment == null
                ? null
                : fulfilment.resolve(shop.fulfilment(), shop.law().country(), "fulfilment.");
    }

    /// The order's page, at the address by which the browser knows the shop.
    private static URI pageOf(Order order, HttpServletRequest request) {
        return ServletUriComponentsBuilder.fromRequestUri(request)
                .replacePath("/orders/" + order.id())
                .build()
                .toUri();
    }

    /// @param id the order ID
    @Operation(
            summary = "Pay an order",
            description =
                    """
                    Only the order's customer can pay. Returns 200 with a `PREPARING` order, or 202
                    with a `PAYING` order if committing stock and capturing the payment take longer
                    than 5 s. The customer can retry after a 402 or 503. Errors about the order
                    include `orderStatus`.

                    - `PAYMENT_DECLINED`: includes `noMoneyMoved: true` if the provider confirmed
                      that nothing was charged.
                    - `PAYMENT_ACTION_REQUIRED`: the customer must first confirm the payment at
                      `url`.
                    - `TOTAL_INCREASED`: the total exceeds `expectedTotal`. Nothing is changed.
                    - `FULFILMENT_MISSING`: the shop offers only delivery, and the order has no
                      address.
                    - `PAYMENTS_NOT_SET_UP`: no payment provider is configured.
                    - `SERVICE_UNAVAILABLE`: includes `behindOtherPayments: true` if the request
                      queued behind other payments for 5 s, the provider's rate limit is used
                      up, or another order in its box is `PAYING`. Retry with the same token.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({
        "402 PAYMENT_ACTION_REQUIRED",
        "402 PAYMENT_DECLINED",
        "403 CONFLICT_OF_INTEREST",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NOT_PAYABLE",
        "409 PAYMENTS_NOT_SET_UP",
        "409 TOTAL_INCREASED",
        "409 PAYMENT_METHOD_NOT_OFFERED",
        "410 PAYMENT_WINDOW_CLOSED",
        "503 PAYMENT_UNAVAILABLE",
        "503 SELLING_STOPPED"
    })
    @SafeToRepeat
    @PostMapping("/api/orders/{id}/payment")
    @ApiResponse(responseCode = "200", description = "PREPARING", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "202", description = "Still PAYING", useReturnTypeSchema = true)
    ResponseEntity<OrderView> pay(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody NewPayment body) {
        requireProvider(caller, id);
        dataLossGate.requireNoDataLoss();
        var command =
                new PayOrder(
                        new OrderId(id),
                        caller.id(),
                        new PaymentToken(body.token()),
                        body.expectedTotal());
        return switch (payHandler.handle(command)) {
            case Outcome.Accepted(var order) -> {
                payers.paying(order, caller.mailboxHash());
                yield toResponse(caller, order);
            }
            case Outcome.Declined(var order, var reason) ->
                    throw new ProblemException(
                            OrderProblem.PAYMENT_DECLINED,
                            "The card was declined: " + reason,
                            Map.of("orderStatus", order.status(), "noMoneyMoved", true));
            case Outcome.Rejected(var order, var reason) ->
                    throw rejected(
                            OrderProblem.PAYMENT_DECLINED,
                            "The payment does not count: "
                                    + reason
                                    + ". What was taken is returned when the order ends",
                            order);
            case Outcome.ActionRequired(var order, var url) ->
                    throw new ProblemException(
                            OrderProblem.PAYMENT_ACTION_REQUIRED,
                            "Open the url, then pay again with the same token",
                            Map.of("orderStatus", order.status(), "url", url));
            case Outcome.Rejection rejection -> throw OrderProblem.of(rejection);
            case Outcome.Busy _ ->
                    throw new BackpressureException(
                            "Other payments are in progress. Try again in a moment",
                            Map.of("behindOtherPayments", true));
            case Outcome.NotFound _ -> throw OrderProblem.notFound(id);
        };
    }

    private void requireProvider(Caller caller, UUID id) {
        if (!provider.isConfigured()) {
            throw new ProblemException(
                    OrderProblem.PAYMENTS_NOT_SET_UP,
                    "The merchant has not set up a payment provider, so nothing was charged");
        }
        // A sale cannot take away the shop's only payment method, so the order need not be read
        // then.
        if (!methods.ofShop(caller.groups()).equals(Set.of(PaymentMethod.PROVIDER))) {
            orders.find(new OrderId(id))
                    .filter(order -> order.customerId().equals(caller.id()))
                    .ifPresent(order ->
                            methods.require(PaymentMethod.PROVIDER, order, caller.groups()));
        }
    }

    private ResponseEntity<OrderView> toResponse(Caller caller, Order order) {
        return switch (order.status()) {
            case PREPARING, SHIPPING, DELIVERED, READY, COLLECTED ->
                    ResponseEntity.ok(views.of(caller, order));
            case PAYING -> ResponseEntity.status(HttpStatus.ACCEPTED).body(views.of(caller, order));
            case NOTPAYED ->
                    throw rejected(
                            OrderProblem.PAYMENT_DECLINED, "The payment did not go through", order);
            case TIMEOUT ->
                    throw rejected(
                            OrderProblem.PAYMENT_WINDOW_CLOSED,
                            "The payment did not go through in time",
                            order);
            case PENDING, BACKORDERED, STOCK_OUT, CANCELLED ->
                    throw OrderProblem.of(new Outcome.NotPayable(order));
        };
    }

    /// A request to create a payment session.
    ///
    /// @param termsVersion the version of the terms of sale shown to the customer, for an order
    ///   created without a checkout
    /// @param confirmedAge the minimum age that the customer confirmed, in years
    /// @param fulfilment a pick-up or delivery choice to save in the same request
    /// @param opensWindow true if the customer is opening the provider's payment window now, or has
    ///   submitted a payment that may have to queue. The payment then counts as in progress, and
    ///   the order gets a grace period at its deadline
    record Start(
            @Nullable @Size(min = 1, max = 40) String termsVersion,
            @Nullable @Min(18) @Max(25) Integer confirmedAge,
            @Nullable @Valid NewFulfilment fulfilment,
            @Nullable Boolean opensWindow) {}

    private record CheckedOut(Order order, Outcome.@Nullable Rejection rejection) {}

    /// A checkout session with the payment provider.
    ///
    /// @param url the payment page to redirect the browser to
    /// @param amount the amount to charge, in minor units of the shop's currency
    /// @param parameters the parameters for the provider's checkout script, if it uses one
    record PaymentSession(
            URI url,
            long amount,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> parameters) {}

    /// A request to pay an order online.
    ///
    /// @param method the payment type
    /// @param token the payment token issued by the provider
    /// @param expectedTotal the total that the customer agreed to, in minor units of the shop's
    ///   currency
    record NewPayment(
            @NotNull Method method,
            @NotBlank @Size(max = 2000) String token,
            @Nullable Long expectedTotal)
            implements StrictBody {}

    enum Method {
        CARD
    }
}

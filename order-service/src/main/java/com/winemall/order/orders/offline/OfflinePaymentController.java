package com.winemall.order.orders.offline;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.PickupCodeGenerator;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.Choice;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.TermsVersionResolver;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Tag(name = "OfflinePayment")
class OfflinePaymentController {

    private final TermsVersionResolver termsVersions;
    private final DataLossGate dataLossGate;
    private final CurrentSettings currentSettings;
    private final Supplier<OrderSettings> settings;
    private final ChooseMethodHandler handler;
    private final OrderViewAssembler views;

    OfflinePaymentController(
            TermsVersionResolver termsVersions,
            DataLossGate dataLossGate,
            CurrentSettings currentSettings,
            Supplier<OrderSettings> settings,
            ChooseMethodHandler handler,
            OrderViewAssembler views) {
        this.termsVersions = termsVersions;
        this.dataLossGate = dataLossGate;
        this.currentSettings = currentSettings;
        this.settings = settings;
        this.handler = handler;
        this.views = views;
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
        return views.of(caller, handler.handle(id, choiceOf(body), caller));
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

package com.winemall.order.fulfilment.pickup;

import static com.winemall.order.orders.web.FulfilmentResponseMapper.orderOrThrow;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.PickupCodeGenerator;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.MoneyEntry.Means;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import com.winemall.order.orders.offline.MoneyEntryForm;
import com.winemall.order.orders.offline.RecordMoneyHandler;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.RetryLaterException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff make an order ready in a store, and hand it over.
@RestController
@Tag(name = "Fulfilment")
class PickupController {

    private static final Logger log = LoggerFactory.getLogger(PickupController.class);

    private final OrderChangeService orderChanges;
    private final RecordMoneyHandler recording;
    private final FindReadyOrdersHandler finding;
    private final OrderViewAssembler views;

    PickupController(
            OrderChangeService orderChanges,
            RecordMoneyHandler recording,
            FindReadyOrdersHandler finding,
            OrderViewAssembler views) {
        this.orderChanges = orderChanges;
        this.recording = recording;
        this.finding = finding;
        this.views = views;
    }

    /// @param code the pick-up code presented by the customer
    @Operation(
            summary = "Find orders by pick-up code",
            description =
                    """
                    Returns matching orders that are `READY` or payable at pick-up. Rate limited to
                    60 codes in 10 minutes (429).
                    """)
    @RolesAllowed("CELLAR")
    @GetMapping("/api/pickups")
    List<OrderView> findByPickupCode(
            Caller caller, @RequestParam @NotBlank @Size(max = 20) String code) {
        var found =
                finding.handle(digitsOf(code), caller.id())
                        .orElseThrow(() ->
                                new RetryLaterException(
                                        CommonProblem.TOO_MANY_REQUESTS,
                                        FindReadyOrdersHandler.PERIOD));
        return views.listForStaff(caller, found);
    }

    /// @param id the order ID
    @Operation(
            summary = "Mark an order as ready for pick-up",
            description =
                    """
                    Sets the order to `READY` and issues a pick-up code to the customer. See `POST
                    /api/orders/{id}/shipment` for the error codes.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 CONTENTS_CHANGED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 REPLACEMENT_NOT_PAID_FOR",
        "409 SHIPPING_STOPPED",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/readiness")
    OrderView ready(
            @PathVariable UUID id, @Valid @RequestBody(required = false) @Nullable Place body) {
        var store = body == null || body.storeId() == null ? null : new StoreId(body.storeId());
        var code = PickupCodeGenerator.next();
        return changeAsStaff(id, it -> it.pickup().ready(store, code));
    }

    /// @param id the order ID
    @Operation(
            summary = "Mark an order as not ready",
            description =
                    """
                    Reverts the order to `PREPARING`, invalidates its pick-up code, and notifies the
                    customer by email.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/readiness")
    OrderView withdrawReadiness(@PathVariable UUID id) {
        return changeAsStaff(id, it -> it.pickup().undoReadiness());
    }

    /// @param id the order ID
    @Operation(
            summary = "Mark an order as collected",
            description =
                    """
                    Sets the order to `COLLECTED` and records the staff member who handed it over.
                    After 5 incorrect codes, returns 429 for 10 minutes. For a customer who has no code,
                    send `withoutCode: true` instead, which the order records.

                    For an order payable at pick-up, include `payment`; the order need not be
                    `READY`. An incorrect code or amount records nothing. Hand over the bottles only
                    after a 200 response. After a 503, the payment may have been recorded, so retry
                    the request. `STOCK_LOST` means that the order ended after its payment was
                    recorded.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 AMOUNT_DIFFERS",
        "409 CONTENTS_CHANGED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NO_OFFLINE_PAYMENT",
        "409 ORDER_ON_HOLD",
        "409 REPLACEMENT_NOT_PAID_FOR",
        "409 SHIPPING_STOPPED",
        "409 STOCK_LOST",
        "409 TOO_MANY_ENTRIES",
        "409 WRONG_STATUS",
        "422 WRONG_CODE"
    })
    @PostMapping("/api/orders/{id}/collection")
    OrderView collect(Caller caller, @PathVariable UUID id, @Valid @RequestBody HandOver body) {
        var code = body.requireCodeOrWaiver();
        if (body.payment() != null) {
            recordPayment(id, code, body.payment().by(caller));
        }
        return changeAsStaff(id, it -> it.pickup().collect(code, caller.id(), caller.name()));
    }

    private void recordPayment(UUID id, @Nullable String code, NewEntry entry) {
        var order =
                orderOrThrow(
                        id, recording.handle(new OrderId(id), it -> it.payAtPickup(code, entry)));
        if (order.status() == OrderStatus.PAYING) {
            throw OrderProblem.rejected(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "The payment is recorded, but the stock is not committed yet. Retry the request",
                    order);
        }
        if (order.status().isEnded()) {
            throw OrderProblem.rejected(
                    OrderProblem.STOCK_LOST,
                    "The order ended after its payment was recorded. Refund the customer, and record the refund",
                    order);
        }
    }

    /// Removes spaces and hyphens from a code, because people write it down as `123 456`.
    private static String digitsOf(String code) {
        return code.replaceAll("[\\s-]", "");
    }

    private OrderView changeAsStaff(UUID id, Function<LockedOrder, Outcome> rule) {
        var outcome = orderChanges.change(new OrderId(id), rule);
        if (outcome.orElse(null) instanceof Outcome.WrongCode) {
            log.atWarn().addKeyValue("orderId", id).log("incorrect pick-up code");
        }
        return views.forStaff(Caller.current(), orderOrThrow(id, outcome));
    }

    /// The store where an order is ready for pick-up.
    ///
    /// @param storeId the pick-up store ID
    record Place(@Nullable UUID storeId) implements StrictBody {}

    /// A request to complete a pick-up.
    ///
    /// @param code the pick-up code presented by the customer
    /// @param withoutCode true to hand the order over on the identity document alone
    /// @param identityChecked whether staff checked the customer's identity document; must be true
    /// @param payment the payment taken, for an order paid at pick-up
    record HandOver(
            @Nullable @Size(min = 1, max = 20) String code,
            @Nullable Boolean withoutCode,
            @AssertTrue(message = HandOver.CHECK_FIRST) boolean identityChecked,
            @Nullable @Valid PickupPayment payment)
            implements StrictBody {

        static final String CHECK_FIRST =
                "must be true: compare the customer with an identity document first";

        /// Returns the digits of the code, or null if staff hand the order over without one.
        @Nullable String requireCodeOrWaiver() {
            if ((code == null) != Boolean.TRUE.equals(withoutCode)) {
                throw ProblemException.invalid(
                        "code", "must be present unless withoutCode is true");
            }
            return code == null ? null : digitsOf(code);
        }
    }

    /// A payment taken at pick-up.
    ///
    /// @param id a client-generated entry ID, which makes the request idempotent
    /// @param means how the money was paid
    /// @param amount the exact outstanding balance, in minor units of the shop's currency
    record PickupPayment(@NotNull UUID id, @NotNull Means means, @Positive long amount)
            implements MoneyEntryForm {}
}

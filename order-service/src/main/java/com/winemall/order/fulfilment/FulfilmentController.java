package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.CheckoutCommits;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.OrderList;
import com.winemall.order.orders.PickupCodes;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.offlinepayments.MoneyEntry.Means;
import com.winemall.order.orders.core.offlinepayments.OfflinePaymentRules.NewEntry;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.MoneyEntryForm;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.RetryLater;
import com.winemall.starter.web.StrictBody;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API of delivery and pick-up: the customers' choices, and the steps that staff record.
@RestController
class FulfilmentController {

    private static final Logger log = LoggerFactory.getLogger(FulfilmentController.class);

    private final RecordMoneyHandler recording;
    private final OrderBatches batches;
    private final CheckoutCommits checkouts;
    private final FindReadyOrdersHandler finding;
    private final Supplier<OrderSettings> settings;
    private final Carriers carriers;
    private final OrderList list;
    private final Clock clock;

    FulfilmentController(
            RecordMoneyHandler recording,
            OrderBatches batches,
            CheckoutCommits checkouts,
            FindReadyOrdersHandler finding,
            Supplier<OrderSettings> settings,
            Carriers carriers,
            OrderList list,
            Clock clock) {
        this.recording = recording;
        this.batches = batches;
        this.checkouts = checkouts;
        this.finding = finding;
        this.settings = settings;
        this.carriers = carriers;
        this.list = list;
        this.clock = clock;
    }

    /// Returns an empty list if the shop offers no pick-up.
    ///
    /// @param all whether to list all stores instead, also closed and removed ones
    @Operation(
            summary = "List the stores in which orders can be collected",
            description =
                    """
                    These are the stores that take orders. With `all=true` the call lists all
                    stores, because earlier orders may name one that is closed or removed.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @GetMapping("/api/stores")
    List<Store> stores(@RequestParam(defaultValue = "false") boolean all) {
        var fulfilment = settings.get().fulfilment();
        return all ? fulfilment.stores() : fulfilment.openStores();
    }

    @Operation(
            summary = "Get the ways in which orders reach customers",
            description =
                    """
                    The amounts are for one bottle in the shop's country. `deliveryVaries` says
                    whether the cost depends on the place or on the number of bottles.
                    """)
    @PermitAll
    @GetMapping("/api/fulfilment")
    Offered offered() {
        var current = settings.get();
        var fulfilment = current.fulfilment();
        var rate = current.homeRate();
        return new Offered(
                fulfilment.pickup(),
                fulfilment.delivery(),
                rate.lowestPrice(),
                rate.freeFrom(),
                fulfilment.tariff().varies());
    }

    /// Sets how an order that is not paid yet reaches its customer, and with it the delivery cost.
    @Operation(
            summary = "Choose pick-up or delivery for an unpaid order",
            description =
                    """
                    Only the order's customer can choose, and only until its payment has begun. The
                    answer has the new delivery cost. An order that was added to a box is taken out
                    of it.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 ORDER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @PutMapping("/api/orders/{id}/fulfilment")
    OrderView choose(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewFulfilment body) {
        var wanted = body.resolve(settings.get().fulfilment(), settings.get().law().country(), "");
        var outcome =
                checkouts.change(
                        new OrderId(id), caller.id(), it -> it.fulfilment().choose(wanted));
        return OrderView.of(done(id, outcome));
    }

    /// Changes address and note of an order until it is packed.
    @Operation(
            summary = "Change the address of an order",
            description =
                    """
                    The order's customer or staff can change the address while the order is
                    `RESERVED`, `NOTPAYED` or `PREPARING`, and is not packed. The price does not
                    change. If the order is paid, the customer gets a mail.

                    - `FULFILMENT_NOT_POSSIBLE` is the answer for a pick-up.
                    - `FULFILMENT_MISSING` means that the customer has not chosen a fulfilment.
                      Staff can give such an order an address once it is paid.
                    - `COUNTRY_FIXED` is the answer if the customer changes the country of a paid
                      order.
                    - `DELIVERY_ZONE_FIXED` is the answer if the customer moves a paid order or its
                      box to a dearer zone, or if an unpaid order would change its zone, which
                      `PUT /api/orders/{id}/fulfilment` can do.
                    """)
    @RolesAllowed({"CUSTOMER", "CELLAR", "SUPPORT"})
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 ORDER_NOT_FOUND",
        "409 COUNTRY_FIXED",
        "409 COUNTRY_NOT_SERVED",
        "409 DELIVERY_ZONE_FIXED",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_PACKED",
        "409 WRONG_STATUS"
    })
    @PutMapping("/api/orders/{id}/address")
    OrderView changeAddress(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody AddressChange body) {
        var wanted = body.address().delivery(body.note(), settings.get().law().country(), "");
        Predicate<Order> isOwn = order -> order.customerId().equals(caller.id());
        var outcome =
                batches.change(
                        new OrderId(id),
                        isOwn.or(_ -> caller.has(Role.CELLAR) || caller.has(Role.SUPPORT)),
                        it -> it.box().changeAddress(wanted, !isOwn.test(it.order())));
        var order = done(id, outcome);
        log.atInfo()
                .addKeyValue("orderId", id)
                .addKeyValue("callerId", caller.id())
                .log("delivery address set");
        return OrderView.of(order, caller);
    }

    /// The answer has the address for the label. The address cannot change while the order is
    /// packed. This call also confirms changed contents, for any order in the shop.
    @Operation(
            summary = "Mark an order as packed",
            description =
                    """
                    The order gets `packedAt`, after which its address cannot change. The call also
                    confirms changed contents, even of an order for pick-up.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_MISSING",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/packing")
    OrderView pack(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().pack());
    }

    @Operation(
            summary = "Mark an order as not packed",
            description = "The order loses `packedAt`, so its address can change again.")
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/packing")
    OrderView unpack(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().unpack());
    }

    /// The names of the carriers in the shop's country whose parcels get a link.
    @Operation(
            summary = "List the carriers whose parcels can be tracked",
            description = "The parcels of these carriers get a `trackingUrl`.")
    @RolesAllowed("CELLAR")
    @GetMapping("/api/carriers")
    List<String> carriers() {
        return carriers.namesIn(settings.get().law().country());
    }

    /// The orders that wait under the code that a customer shows.
    @Operation(
            summary = "Find the orders that wait under a pick-up code",
            description =
                    """
                    These orders are `READY`, or are paid at pick-up. The answer is 429 after 60
                    codes in 10 minutes.
                    """)
    @RolesAllowed("CELLAR")
    @GetMapping("/api/pickups")
    List<OrderView> under(Caller caller, @RequestParam @NotBlank @Size(max = 20) String code) {
        return finding
                .handle(digitsOf(code), caller.id())
                .orElseThrow(() ->
                        new RetryLater(
                                CommonProblem.TOO_MANY_REQUESTS, FindReadyOrdersHandler.PERIOD))
                .stream()
                .map(OrderView::forStaff)
                .toList();
    }

    @Operation(
            summary = "Mark an order as ready for pick-up",
            description =
                    """
                    The order becomes `READY`, and the customer gets a pick-up code.
                    `POST /api/orders/{id}/shipment` explains the problem codes.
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
        var code = PickupCodes.next();
        return byStaff(id, it -> it.pickup().ready(store, code));
    }

    /// The customer is told that the code is no longer valid.
    @Operation(
            summary = "Withdraw the readiness of an order that is not ready",
            description =
                    """
                    This undoes a step that was recorded by mistake. The order is `PREPARING` again.
                    Its pick-up code becomes invalid, and the customer gets a mail about that.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/readiness")
    OrderView withdrawReadiness(@PathVariable UUID id) {
        return byStaff(id, it -> it.pickup().withdrawReadiness());
    }

    /// With a payment, the money is recorded first. Only the answer 200 allows staff to give the
    /// bottles out; after a 503 they repeat the call.
    @Operation(
            summary = "Hand an order over in a store",
            description =
                    """
                    The order becomes `COLLECTED`, and names the member of staff who handed it over.
                    After 5 wrong codes, the answer is 429 for 10 minutes.

                    An order that is paid at pick-up takes the `payment`, and need not have been
                    `READY`. A wrong code or amount records nothing. After a 503 the money may be
                    recorded: keep the bottles, and repeat the call. `STOCK_LOST` means that the
                    order has ended since its money was recorded.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 AMOUNT_DIFFERS",
        "409 CONTENTS_CHANGED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 NO_DIRECT_PAYMENT",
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
        if (body.payment() != null) {
            takeMoney(id, digitsOf(body.code()), body.payment().by(caller));
        }
        return byStaff(
                id, it -> it.pickup().collect(digitsOf(body.code()), caller.id(), caller.name()));
    }

    private void takeMoney(UUID id, String code, NewEntry entry) {
        var order = done(id, recording.handle(new OrderId(id), it -> it.payAtCounter(code, entry)));
        if (order.status() == OrderStatus.PAYING) {
            throw OrderProblem.refused(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "The money is recorded, and the bottles are not confirmed yet. Repeat this call",
                    order);
        }
        if (order.status().isEnded()) {
            throw OrderProblem.refused(
                    OrderProblem.STOCK_LOST,
                    "The order has ended after its money was recorded. Give the money back, and record the refund",
                    order);
        }
    }

    /// Removes spaces and hyphens from a code, because people write it down as `123 456`.
    private static String digitsOf(String code) {
        return code.replaceAll("[\\s-]", "");
    }

    /// A second request with other details corrects the shipment, or adds parcels.
    @Operation(
            summary = "Record or correct the shipment of an order",
            description =
                    """
                    Each tracking number stands for one parcel. If one field contains several
                    numbers of at least nine characters, it is split into those numbers. Until the
                    order is delivered or refunded, another call with all numbers corrects the
                    shipment or adds parcels, and sends a new mail. Shipping a box takes unpaid
                    orders out of it, and they get their own delivery costs again.

                    - `ADDRESS_CHANGED` means that the address was changed after the payment, and
                      the order is not packed.
                    - `CONTENTS_CHANGED` means that bottles were cancelled or refunded after the
                      payment, and the order was not packed since.
                    - `BOX_NOT_PACKED` is the answer for a box until it is packed, and while one of
                      its orders is `PAYING`.
                    - `REPLACEMENT_NOT_PAID_FOR` is the answer for a replacement of bottles that
                      were refunded since, or whose payment is disputed.
                    - `TRACKING_NUMBER_IN_USE` needs `refuseUsedNumbers: true`. It has the `orderId`
                      of an order for another customer or address that was sent under one of the
                      numbers within 90 days.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 ADDRESS_CHANGED",
        "409 BOX_NOT_PACKED",
        "409 CONTENTS_CHANGED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 REPLACEMENT_NOT_PAID_FOR",
        "409 SHIPPING_STOPPED",
        "409 TRACKING_NUMBER_IN_USE",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/shipment")
    OrderView ship(@PathVariable UUID id, @Valid @RequestBody NewShipment body) {
        var shipment = carriers.shipment(body.carrier().strip(), body.numbers());
        return byStaff(
                id,
                it -> {
                    if (Boolean.TRUE.equals(body.refuseUsedNumbers())) {
                        requireUnused(it.order(), shipment.trackingNumbers());
                    }
                    return it.box().ship(shipment);
                });
    }

    private void requireUnused(Order order, List<String> numbers) {
        var other =
                new UsedNumbers(list, numbers, clock.instant())
                        .otherThan(order, numbers)
                        .orElse(null);
        if (other != null) {
            throw new ProblemException(
                    OrderProblem.TRACKING_NUMBER_IN_USE,
                    "Order "
                            + other.id().number()
                            + " was sent under this number. Compare it with the label",
                    Map.of("orderId", other.id()));
        }
    }

    @Operation(
            summary = "Withdraw a shipment that did not leave",
            description =
                    """
                    This is possible until the order is delivered or refunded. The order is
                    `PREPARING` again.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WRONG_STATUS"
    })
    @DeleteMapping("/api/orders/{id}/shipment")
    OrderView withdraw(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().withdrawShipment());
    }

    @Operation(
            summary = "Record that an order has arrived",
            description =
                    """
                    The order has to be `SHIPPING`, and becomes `DELIVERED`. Its time for
                    withdrawals begins.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/api/orders/{id}/delivery")
    OrderView deliver(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().deliver());
    }

    @Operation(
            summary = "Withdraw the delivery of an order that has not arrived",
            description =
                    """
                    This undoes a step that was recorded by mistake. The order is `SHIPPING` again.
                    """)
    @RolesAllowed("CELLAR")
    @NoStaffDecision
    @ProblemCodes({"403 OWN_ORDER", "404 ORDER_NOT_FOUND", "409 WRONG_STATUS"})
    @DeleteMapping("/api/orders/{id}/delivery")
    OrderView withdrawDelivery(@PathVariable UUID id) {
        return byStaff(id, it -> it.box().withdrawDelivery());
    }

    private OrderView byStaff(UUID id, Function<LockedOrder, Outcome> rule) {
        var outcome = batches.change(new OrderId(id), rule);
        if (outcome.orElse(null) instanceof Outcome.WrongCode) {
            log.atWarn().addKeyValue("orderId", id).log("wrong pick-up code");
        }
        return OrderView.forStaff(done(id, outcome));
    }

    static Order done(UUID id, Optional<Outcome> outcome) {
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Done(var order) -> order;
            case Outcome.WrongStatus(var order) -> throw OrderProblem.wrongStatus(order);
            case Outcome.OnHold(var hold) ->
                    throw new ProblemException(
                            OrderProblem.ORDER_ON_HOLD,
                            switch (hold) {
                                case TEST_PAYMENT -> "It was paid with a test payment. Cancel it";
                                case DISPUTE ->
                                        "Its payment is disputed. Wait for the bank's decision";
                                case CHARGEBACK -> "The bank has taken the money back. Cancel it";
                                case REVIEW ->
                                        "It resembles another order of its release. Clear or cancel it first";
                                case UNPAID ->
                                        "Money is missing. Record it first, or cancel the order";
                                case SHORT ->
                                        "Its bottles were sold at the counter. Receive new ones, or cancel them in this or another paid order";
                                case IN_DOUBT ->
                                        "The audit has found a fault in its records. An administrator has to repair or acknowledge the finding first";
                            },
                            Map.of("hold", hold));
            case Outcome.ShippingStopped _ ->
                    throw new ProblemException(
                            OrderProblem.SHIPPING_STOPPED,
                            "A database may have lost changes. Keep the order in the shop, and try again when the audit has run");
            case Outcome.TooCheap _ -> throw NewFulfilment.tooCheap();
            case Outcome.NotForPickup(var order) ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            order.fulfilment() == null
                                    ? "Orders cannot be collected here: ship it"
                                    : "The customer wants this order delivered");
            case Outcome.NotForDelivery(var order) ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            order.fulfilment() == null
                                    ? "This shop sends nothing: the customer collects the order"
                                    : "The customer collects this order in a store");
            case Outcome.NoAddress _ ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_MISSING,
                            "Its customer has not chosen delivery");
            case Outcome.AddressNotChecked _ ->
                    throw new ProblemException(
                            OrderProblem.ADDRESS_CHANGED,
                            "Compare the label with the address, and mark the order as packed first");
            case Outcome.BoxClosed _ ->
                    throw new ProblemException(
                            OrderProblem.BOX_CLOSED,
                            "Choose a paid order that was priced for delivery to its zone, that is not packed, not on hold, not itself added to another, and whose box is not full");
            case Outcome.BoxNotPacked _ ->
                    throw new ProblemException(
                            OrderProblem.BOX_NOT_PACKED,
                            "Several orders share this box. Wait for any payment that is under way, compare the box with all of them, and mark it as packed first");
            case Outcome.CountryNotServed _ -> throw NewFulfilment.countryNotServed();
            case Outcome.DeliveryNotOffered _ ->
                    throw NewFulfilment.notOffered(Fulfilment.Type.DELIVERY);
            case Outcome.ZoneIsFixed _ ->
                    throw new ProblemException(
                            OrderProblem.DELIVERY_ZONE_FIXED,
                            "Choose the fulfilment again when the order can be paid. If it is paid, ask the shop");
            case Outcome.CountryIsFixed _ ->
                    throw new ProblemException(
                            OrderProblem.COUNTRY_FIXED,
                            "The order is paid. Ask the shop to send it to another country");
            case Outcome.ContentsNotChecked _ ->
                    throw new ProblemException(
                            OrderProblem.CONTENTS_CHANGED,
                            "Compare the box with the order, and mark the order as packed first");
            case Outcome.ReplacementNotPaidFor _ ->
                    throw new ProblemException(
                            OrderProblem.REPLACEMENT_NOT_PAID_FOR,
                            "The bottles that it replaces were refunded, or their payment is disputed. Cancel it");
            case Outcome.Packed _ ->
                    throw new ProblemException(
                            OrderProblem.ORDER_PACKED,
                            "Its address can be changed only after staff have unpacked it");
            case Outcome.Refunded _ ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            "The order was refunded, so its shipment can no longer be changed");
            case Outcome.NoOfflinePayment _ ->
                    throw new ProblemException(
                            OrderProblem.NO_DIRECT_PAYMENT,
                            "Choose the payment method first: PUT /api/orders/{id}/way-to-pay");
            case Outcome.AmountDiffers(var order, long expected) ->
                    throw new ProblemException(
                            OrderProblem.AMOUNT_DIFFERS,
                            "The open amount is " + expected + ". Nothing was recorded",
                            Map.of("expected", expected, "orderStatus", order.status()));
            case Outcome.TooManyEntries _ ->
                    throw new ProblemException(
                            OrderProblem.TOO_MANY_ENTRIES,
                            "No further money can be recorded for it");
            case Outcome.UnknownEntry _ ->
                    throw new ProblemException(
                            OrderProblem.MONEY_ENTRY_NOT_FOUND,
                            "The order has no entry with this id");
            case Outcome.UnknownStore _ -> throw NewFulfilment.unknownStore("storeId");
            case Outcome.WrongCode _ ->
                    throw new ProblemException(
                            OrderProblem.WRONG_CODE,
                            "Compare it with the code on the customer's order page or in the mail");
            case Outcome.TooManyWrongCodes(var remaining) ->
                    throw new RetryLater(CommonProblem.TOO_MANY_REQUESTS, remaining);
        };
    }

    /// @param deliveryCost of one bottle in the shop's country, in minor units
    /// @param deliveryFreeFrom price of the wines, in minor units, from which delivery is free
    /// @param deliveryVaries whether the cost depends on the place or on the number of bottles
    record Offered(
            boolean pickup,
            boolean delivery,
            long deliveryCost,
            @Nullable Long deliveryFreeFrom,
            boolean deliveryVaries) {}

    record Place(@Nullable UUID storeId) implements StrictBody {}

    record HandOver(
            @NotBlank @Size(max = 20) String code,
            @AssertTrue(message = HandOver.CHECK_FIRST) boolean identityChecked,
            @Nullable @Valid CounterPayment payment)
            implements StrictBody {

        static final String CHECK_FIRST =
                "must be true: compare the customer with an identity document first";
    }

    /// @param id is made by the client; the same id again records nothing
    /// @param amount exactly what is missing, in minor units
    record CounterPayment(@NotNull UUID id, @NotNull Means means, @Positive long amount)
            implements MoneyEntryForm {}

    /// @param note to the courier; if absent, the order has none
    record AddressChange(
            @NotNull @Valid NewFulfilment.Address address,
            @Nullable @Size(max = NewFulfilment.NOTE_MAX) String note) {}

    /// @param moreTrackingNumbers of the parcels after the first
    /// @param refuseUsedNumbers true to refuse a number under which an order for another customer
    ///   or address was sent
    record NewShipment(
            @NotBlank @Size(max = NewShipment.TEXT_MAX) String carrier,
            @NotBlank @Size(max = NewShipment.TEXT_MAX) String trackingNumber,
            @Nullable @Size(max = NewShipment.PARCELS_MAX - 1)
                    List<@NotBlank @Size(max = NewShipment.TEXT_MAX) String> moreTrackingNumbers,
            @Nullable Boolean refuseUsedNumbers)
            implements StrictBody {

        static final int TEXT_MAX = 100;
        static final int PARCELS_MAX = 50;

        /// A field may have several numbers. A label that was scanned twice counts once.
        List<String> numbers() {
            return Stream.concat(
                            Stream.of(trackingNumber),
                            Stream.ofNullable(moreTrackingNumbers).flatMap(List::stream))
                    .flatMap(it -> TrackingNumbers.split(it).stream())
                    .distinct()
                    .toList();
        }
    }
}

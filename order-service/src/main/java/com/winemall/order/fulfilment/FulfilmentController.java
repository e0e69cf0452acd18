package com.winemall.order.fulfilment;

import static com.winemall.order.orders.web.FulfilmentResponseMapper.orderOrThrow;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.CheckoutGroupCommitter;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets customers choose where an order goes: to a store or to an address. [ShippingController] and
/// `PickupController` have the steps that staff record afterwards.
@RestController
class FulfilmentController {

    private static final Logger log = LoggerFactory.getLogger(FulfilmentController.class);

    private final OrderChangeService orderChanges;
    private final CheckoutGroupCommitter groupCommitter;
    private final Supplier<OrderSettings> settings;
    private final CurrentSettings shopSettings;
    private final Clock clock;
    private final OrderViewAssembler views;

    FulfilmentController(
            OrderChangeService orderChanges,
            CheckoutGroupCommitter groupCommitter,
            Supplier<OrderSettings> settings,
            CurrentSettings shopSettings,
            Clock clock,
            OrderViewAssembler views) {
        this.orderChanges = orderChanges;
        this.groupCommitter = groupCommitter;
        this.settings = settings;
        this.shopSettings = shopSettings;
        this.clock = clock;
        this.views = views;
    }

    /// @param all whether to list all stores, including closed and removed ones
    @Operation(
            summary = "List pick-up stores",
            description =
                    """
                    Returns the stores that accept orders, or an empty list if pick-up is disabled.
                    Use `all=true` to resolve the stores of existing orders.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @GetMapping("/api/stores")
    List<Store> listStores(@RequestParam(defaultValue = "false") boolean all) {
        var fulfilment = settings.get().fulfilment();
        return all ? fulfilment.stores() : fulfilment.openStores();
    }

    @Operation(
            summary = "Retrieve fulfilment options",
            description =
                    """
                    Returns whether the shop offers pick-up and delivery, and the domestic delivery
                    cost for one bottle.
                    """)
    @PermitAll
    @GetMapping("/api/fulfilment")
    Offered listOptions() {
        var current = settings.get();
        var fulfilment = current.fulfilment();
        var rate = current.domesticRate();
        return new Offered(
                fulfilment.pickup(),
                fulfilment.delivery(),
                rate.lowestPrice(),
                rate.freeFrom(),
                fulfilment.tariff().varies(),
                shopSettings.get().delivery().days(),
                current.vat().percentOn(current.dayOf(clock.instant())),
                fulfilment.tariff().zones().stream().anyMatch(it -> it.vat() != null));
    }

    /// @param id the order ID
    @Operation(
            summary = "Set an order's fulfilment method",
            description =
                    """
                    Selects pick-up or delivery, and returns the order with its new delivery cost.
                    Only the order's customer can do this, and only before payment starts. An order
                    that was added to a box is removed from it.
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
        var requested =
                body.resolve(settings.get().fulfilment(), settings.get().law().country(), "");
        var formerGuest = Caller.currentFormerGuest();
        var outcome =
                groupCommitter.change(
                        new OrderId(id),
                        caller.id(),
                        it -> {
                            var result = it.fulfilment().choose(requested);
                            it.guest().reviewRedirection(formerGuest);
                            return result;
                        });
        return views.of(caller, orderOrThrow(id, outcome));
    }

    /// @param id the order ID
    @Operation(
            summary = "Update an order's delivery address",
            description =
                    """
                    The order's customer or staff can update the address while the order is
                    `BACKORDERED`, `NOTPAYED` or `PREPARING`, until it is packed. The price never
                    rises. For a paid order, the customer is notified by email, and a move to a cheaper
                    zone refunds the difference. The customer gets `ORDER_PACKED` once the order has
                    `sentToCellarAt`.

                    If the customer has claimed the order from a guest, and does not use the browser that
                    placed it, the order gets the hold `REDIRECTED`.

                    - `FULFILMENT_NOT_POSSIBLE`: the order is for pick-up.
                    - `FULFILMENT_MISSING`: the customer has not chosen a fulfilment method. Staff
                      can add an address once the order is paid.
                    - `COUNTRY_FIXED`: a customer cannot change a paid order's country or VAT
                      treatment.
                    - `DELIVERY_ZONE_FIXED`: a customer cannot move a paid order or its box to a
                      more expensive zone, and an unpaid order can change zones only through `PUT
                      /api/orders/{id}/fulfilment`.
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
        var shop = settings.get();
        body.address().checkPhoneIsGiven(shop.fulfilment(), "");
        var requested =
                body.address()
                        .delivery(
                                body.note(), shop.fulfilment().tariff(), shop.law().country(), "");
        Predicate<Order> isOwn = order -> order.customerId().equals(caller.id());
        var outcome =
                orderChanges.change(
                        new OrderId(id),
                        isOwn.or(_ -> caller.has(Role.CELLAR) || caller.has(Role.SUPPORT)),
                        it -> {
                            boolean byStaff = !isOwn.test(it.order());
                            var result = it.box().changeAddress(requested, byStaff);
                            if (!byStaff) {
                                it.guest().reviewRedirection(Caller.currentFormerGuest());
                            }
                            return result;
                        });
        var order = orderOrThrow(id, outcome);
        log.atInfo()
                .addKeyValue("orderId", id)
                .addKeyValue("callerId", caller.id())
                .log("delivery address set");
        return views.of(caller, order);
    }

    /// @param id the order ID
    @Operation(
            summary = "Change a paid order's delivery method",
            description =
                    """
                    Switches a `PREPARING` or `READY` order to pick-up, to another store or to
                    delivery, and emails the customer. Switching to pick-up refunds the delivery
                    cost. Switching to delivery is free. A `READY` order returns to `PREPARING`.

                    Returns `FULFILMENT_NOT_POSSIBLE` if the method is not offered, the order
                    shares a box, or an order with payment at pick-up is switched to delivery.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 ORDER_ON_HOLD",
        "409 ORDER_PACKED",
        "409 WRONG_STATUS"
    })
    @PutMapping("/api/orders/{id}/delivery-method")
    OrderView switchMethod(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody NewFulfilment body) {
        var requested =
                body.resolve(settings.get().fulfilment(), settings.get().law().country(), "");
        var order =
                orderOrThrow(
                        id,
                        orderChanges.change(new OrderId(id), it -> it.box().switchTo(requested)));
        log.atInfo()
                .addKeyValue("orderId", id)
                .addKeyValue("callerId", caller.id())
                .addKeyValue("type", requested.type())
                .log("delivery method changed");
        return views.of(caller, order);
    }

    /// The shop's fulfilment options.
    ///
    /// @param pickup whether pick-up is offered
    /// @param delivery whether delivery is offered
    /// @param deliveryCost the domestic delivery cost for one bottle, in minor units of the shop's
    ///   currency
    /// @param deliveryFreeFrom the free delivery threshold, in minor units of the shop's currency;
    ///   absent if there is none
    /// @param deliveryVaries whether the cost depends on the destination or the number of bottles
    /// @param deliveryDays the longest domestic delivery time, in working days; absent if the shop
    ///   states none
    /// @param vatPercent the shop's own VAT rate; absent if none is set
    /// @param vatVaries whether a delivery can have another rate, which its quote states
    record Offered(
            boolean pickup,
            boolean delivery,
            long deliveryCost,
            @Nullable Long deliveryFreeFrom,
            boolean deliveryVaries,
            @Nullable Integer deliveryDays,
            @Nullable BigDecimal vatPercent,
            boolean vatVaries) {}

    /// A request to update an order's delivery address.
    ///
    /// @param address the new delivery address
    /// @param note the delivery instructions; omit to remove them
    record AddressChange(
            @NotNull @Valid NewFulfilment.NewAddress address,
            @Nullable @Size(max = NewFulfilment.NOTE_MAX) String note) {}
}

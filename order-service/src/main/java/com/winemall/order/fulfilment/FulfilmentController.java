package com.winemall.order.fulfilment;

import static com.winemall.order.fulfilment.FulfilmentAnswers.done;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.CheckoutCommits;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.order.orders.web.OrderView;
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
/// [PickupController] have the steps that staff record afterwards.
@RestController
class FulfilmentController {

    private static final Logger log = LoggerFactory.getLogger(FulfilmentController.class);

    private final OrderBatches batches;
    private final CheckoutCommits checkouts;
    private final Supplier<OrderSettings> settings;

    FulfilmentController(
            OrderBatches batches, CheckoutCommits checkouts, Supplier<OrderSettings> settings) {
        this.batches = batches;
        this.checkouts = checkouts;
        this.settings = settings;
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
                      order, or moves it to a place with another VAT.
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

    /// @param deliveryCost of one bottle in the shop's country, in minor units
    /// @param deliveryFreeFrom price of the wines, in minor units, from which delivery is free
    /// @param deliveryVaries whether the cost depends on the place or on the number of bottles
    record Offered(
            boolean pickup,
            boolean delivery,
            long deliveryCost,
            @Nullable Long deliveryFreeFrom,
            boolean deliveryVaries) {}

    /// @param note to the courier; if absent, the order has none
    record AddressChange(
            @NotNull @Valid NewFulfilment.Address address,
            @Nullable @Size(max = NewFulfilment.NOTE_MAX) String note) {}
}

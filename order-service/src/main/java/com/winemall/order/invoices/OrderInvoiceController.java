package com.winemall.order.invoices;

import com.winemall.order.invoices.OrderInvoicesAssembler.OrderInvoices;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.queries.RecipientRules;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.clients.api.user.AddresseeLookupApi.Addressee;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderInvoiceController {

    private static final Logger log = LoggerFactory.getLogger(OrderInvoiceController.class);

    private static final Problem BILLING_ADDRESS_FIXED =
            new Problem("BILLING_ADDRESS_FIXED", 409, "The billing address cannot be changed");

    private final OrderRepository orders;
    private final OrderInvoicesAssembler views;
    private final InvoiceTaskRepository tasks;
    private final BillingAddressRepository addresses;
    private final TransactionOperations transaction;
    private final UserClient users;
    private final Clock clock;

    OrderInvoiceController(
            OrderRepository orders,
            OrderInvoicesAssembler views,
            InvoiceTaskRepository tasks,
            BillingAddressRepository addresses,
            TransactionOperations transaction,
            UserClient users,
            Clock clock) {
        this.orders = orders;
        this.views = views;
        this.tasks = tasks;
        this.addresses = addresses;
        this.transaction = transaction;
        this.users = users;
        this.clock = clock;
    }

    /// @param id the order ID
    @Operation(
            summary = "List an order's invoices",
            description =
                    """
                    Returns the invoices, credit notes and billing address. Available to the order's
                    customer and to the `SUPPORT` and `ACCOUNTING` roles. Documents are issued
                    asynchronously, a few seconds after a payment or refund (longer during a
                    release); `pending` is true until then.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/invoices")
    OrderInvoices find(Caller caller, @PathVariable UUID id) {
        return views.of(order(caller, id, caller.maySeeBuyersAndPayments()), caller);
    }

    /// @param id the order ID
    @Operation(
            summary = "Set an order's billing address",
            description =
                    """
                    By default, invoices have the customer's name, and the delivery address if the
                    parcel is addressed to that name.
                    An issued invoice is corrected with a credit note and a new invoice. Customers
                    can do this twice within 30 days of the first invoice, and `SUPPORT` at any
                    time. Resending the same address has no effect. Fails with
                    `BILLING_ADDRESS_FIXED` if the order gets no invoice or its invoice is fully
                    credited.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT"})
    @NoStaffDecision
    @ProblemCodes({"404 ORDER_NOT_FOUND", "409 BILLING_ADDRESS_FIXED"})
    @PutMapping("/api/orders/{id}/billing-address")
    OrderInvoices putBillingAddress(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody BillingAddress body) {
        var order = order(caller, id, caller.has(Role.SUPPORT));
        var address = body.normalized();
        var before = views.of(order, caller);
        if (address.equals(before.billingAddress())) {
            return before;
        }
        if (!before.addressChangeable()) {
            throw new ProblemException(
                    BILLING_ADDRESS_FIXED,
                    "The order has no invoice to correct, or only staff can still correct it");
        }
        transaction.executeWithoutResult(_ -> {
            addresses.put(order, address, clock.instant());
            tasks.add(List.of(order.id()), clock.instant());
        });
        log.atInfo()
                .addKeyValue("orderId", id)
                .addKeyValue("callerId", caller.id())
                .log("billing address changed");
        return views.of(order, caller);
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve an order's default buyer",
            description =
                    """
                    Returns what invoices show unless a billing address is set, to prefill one.
                    Returns 503 if user-service is unavailable.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT"})
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/default-buyer")
    DefaultBuyer defaultBuyer(Caller caller, @PathVariable UUID id) {
        var order = order(caller, id, caller.has(Role.SUPPORT));
        var name = users.addressee(order.customerId()).map(Addressee::name).orElse("");
        var to = order.fulfilment() == null ? null : order.fulfilment().address();
        boolean isOwn = to != null && RecipientRules.isCustomer(to.recipient(), name);
        return new DefaultBuyer(name, isOwn ? to : null);
    }

    @Operation(
            summary = "Retrieve your latest billing address",
            description =
                    """
                    Returns the billing address last used on the caller's orders, to prefill the
                    next one.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/billing-addresses/latest")
    LatestBillingAddress latestBillingAddress(Caller caller) {
        return new LatestBillingAddress(
                addresses
                        .latestOf(caller.id())
                        .map(BillingAddressRepository.Stored::address)
                        .orElse(null));
    }

    private Order order(Caller caller, UUID id, boolean isStaff) {
        return isStaff
                ? OrderAccess.asCustomerOrStaff(orders, caller, id)
                : OrderAccess.asCustomer(orders, caller, id);
    }

    /// The buyer of an order without a billing address.
    ///
    /// @param name the customer's name; empty if the account was deleted
    /// @param address the delivery address; absent for a gift or a pick-up
    record DefaultBuyer(String name, Fulfilment.@Nullable Address address) {}

    /// The caller's most recent billing address.
    ///
    /// @param address the billing address; absent if the caller has never set one
    record LatestBillingAddress(@Nullable BillingAddress address) {}
}

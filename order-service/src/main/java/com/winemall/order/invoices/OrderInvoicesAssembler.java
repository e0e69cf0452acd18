package com.winemall.order.invoices;

import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.order.orders.core.order.Order;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Shows an order's documents, and whether the caller can change its billing address.
@Component
class OrderInvoicesAssembler {

    private final InvoiceRepository invoices;
    private final InvoiceStateReader states;
    private final SeparationOfDuties duties;
    private final CurrentSettings settings;
    private final Clock clock;

    OrderInvoicesAssembler(
            InvoiceRepository invoices,
            InvoiceStateReader states,
            SeparationOfDuties duties,
            CurrentSettings settings,
            Clock clock) {
        this.invoices = invoices;
        this.states = states;
        this.duties = duties;
        this.settings = settings;
        this.clock = clock;
    }

    OrderInvoices of(Order order, Caller caller) {
        var state = states.of(order.id(), settings.get().invoices());
        return new OrderInvoices(
                invoices.of(order.id()),
                state.lacksDocuments(),
                state.address() == null ? null : state.address().address(),
                isAddressChangeable(order, state, caller));
    }

    private boolean isAddressChangeable(Order order, InvoiceState state, Caller caller) {
        boolean isStaff = caller.has(Role.SUPPORT) && !duties.barsCallerFrom(order.customerId());
        if (!isStaff && !order.customerId().equals(caller.id())) {
            return false;
        }
        var shop = settings.get();
        if (state.booked() > 0) {
            return isStaff
                    || state.customerMayChangeAddress(
                            LocalDate.ofInstant(clock.instant(), shop.zone()));
        }
        return shop.invoices().enabled()
                && !order.status().isEnded()
                && !order.isRefunded()
                && order.placement().replaces() == null
                && states.isUnpaid(order.id());
    }

    /// An order's invoices and billing address.
    ///
    /// @param invoices the invoices and credit notes, oldest first
    /// @param pending whether another document is about to be issued
    /// @param billingAddress the billing address, if one was set
    /// @param addressChangeable whether the caller can set or update the billing address
    record OrderInvoices(
            List<InvoiceView> invoices,
            boolean pending,
            @Nullable BillingAddress billingAddress,
            boolean addressChangeable) {}
}

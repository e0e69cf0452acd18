package com.winemall.order.sales.entry;

import com.winemall.contracts.SaleId;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.sales.conflicts.StaffDecisionRepository;
import com.winemall.order.sales.core.sale.Eligibility;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.order.sales.web.NewEntry;
import com.winemall.order.sales.web.NewEntry.NewEntryItem;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Validates an entry, and checks that its customer may enter the sale now.
@Component
class EntryValidator {

    private final SaleFinder saleFinder;
    private final StaffDecisionRepository decisions;
    private final SaleGate gate;

    EntryValidator(SaleFinder saleFinder, StaffDecisionRepository decisions, SaleGate gate) {
        this.saleFinder = saleFinder;
        this.decisions = decisions;
        this.gate = gate;
    }

    /// Needs no database for a customer while the sale is cached.
    ///
    /// @param arrivedAt when the entry arrived at the gateway; null for now
    /// @throws ProblemException if the entry is invalid, or the customer may not enter any sale now
    EnterSale check(
            UUID saleId,
            Caller caller,
            @Nullable NewEntry body,
            @Nullable String key,
            @Nullable String ticket,
            @Nullable Instant arrivedAt) {
        var items = body == null ? null : body.items();
        var ofFirst = body == null ? null : body.quantity();
        if (items != null && ofFirst != null) {
            throw ProblemException.invalid("quantity", "must be absent if there are items");
        }
        int quantity = Objects.requireNonNullElse(ofFirst, 1);
        if (quantity < 1) {
            throw ProblemException.invalid("quantity", "must be greater than or equal to 1");
        }
        gate.requireForEntry(caller);
        var offer = saleFinder.offer(saleId);
        if (caller.staffAccount() && offer.first().isBallot()) {
            throw new ProblemException(
                    OrderProblem.CONFLICT_OF_INTEREST, "Staff cannot enter a ballot");
        }
        if (caller.staffAccount()
                && offer.first().isRelease()
                && decisions.hasDecided(offer.id(), caller.id())) {
            throw new ProblemException(
                    OrderProblem.CONFLICT_OF_INTEREST,
                    "You have decided about this sale as a member of staff, so you cannot enter it");
        }
        return new EnterSale(
                offer,
                caller.id(),
                new Eligibility(caller.grade(), caller.groups()),
                caller.period(),
                caller.confirmedAt(),
                caller.mailboxHash(),
                items == null ? Map.of(offer.id(), quantity) : quantities(offer, items),
                body != null && Boolean.TRUE.equals(body.acceptsFewer()),
                key,
                ticket,
                arrivedAt);
    }

    private static Map<SaleId, Integer> quantities(
            Offer offer, List<@Nullable NewEntryItem> items) {
        Map<SaleId, Integer> quantities = new HashMap<>();
        for (int i = 0; i < items.size(); i++) {
            var requested = items.get(i);
            var item = requested == null ? null : offer.item(requested.productId()).orElse(null);
            if (requested == null || item == null) {
                throw invalidItem(i, "productId", "must be a wine of the sale");
            }
            var units = requested.quantity();
            if (units == null || units < 0 || units > SalePlan.PER_CUSTOMER_MAX) {
                throw invalidItem(i, "quantity", "must be from 0 to " + SalePlan.PER_CUSTOMER_MAX);
            }
            if (quantities.put(item.id(), units) != null) {
                throw invalidItem(i, "productId", "must not be in an earlier item");
            }
        }
        quantities.values().removeIf(units -> units == 0);
        if (quantities.isEmpty()) {
            throw ProblemException.invalid("items", "must request at least one unit");
        }
        return quantities;
    }

    private static ProblemException invalidItem(int index, String field, String message) {
        return ProblemException.invalid("items[" + index + "]." + field, message);
    }
}

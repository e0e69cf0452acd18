package com.winemall.orchestrator.audit;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Violation;
import com.winemall.orchestrator.audit.rules.FactFilter;
import com.winemall.orchestrator.audit.rules.FactList;
import com.winemall.orchestrator.audit.rules.FactReader;
import com.winemall.starter.clients.ShopService;
import java.util.Comparator;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.client.RestClientException;

/// Compares sales with the units that product-service holds for them.
///
/// A sale changes its status before it sends a command, and again after the reply. So the audit
/// needs no grace period: it only checks sales that are the same before and after the stock is
/// read.
final class SaleAudit {

    private static final AuditRule RULE = AuditRule.SALE_HAS_ITS_UNITS;
    private static final FactList SALES = new FactList(ShopService.ORDERS, "sales");
    private static final FactList UNITS = new FactList(ShopService.PRODUCTS, "sale-units");

    private final FactReader reader;
    private final FactFilter filter;

    SaleAudit(FactReader reader, FactFilter filter) {
        this.reader = reader;
        this.filter = filter;
    }

    Check check() {
        try {
            var before = sales();
            var units = reader.byId(UNITS, filter, Units.class, Units::saleId);
            var after = sales();
            var problems =
                    before.values().stream()
                            .filter(sale -> sale.equals(after.get(sale.saleId())))
                            .filter(sale -> !agree(sale, units.get(sale.saleId())))
                            .map(sale ->
                                    new Violation(
                                            sale.saleId(),
                                            describe(sale, units.get(sale.saleId()))))
                            .sorted(
                                    Comparator.comparing(
                                            Violation::subject, FactFilter.AS_POSTGRES))
                            .toList();
            return Check.of(RULE, problems);
        } catch (RestClientException e) {
            return Check.notRun(RULE, ShopAudit.reason(e));
        }
    }

    /// The stock may have more units than the sale knows of, because the message that announces
    /// them may still be in flight.
    private static boolean agree(Sale sale, @Nullable Units units) {
        var matching = units != null && units.productId().equals(sale.productId()) ? units : null;
        return switch (sale.status()) {
            case "SCHEDULED" ->
                    sale.available() == null
                            || sale.available() <= (matching == null ? 0 : matching.earmarked());
            case "OPEN", "CLOSING", "SETTLED" ->
                    matching != null && matching.allotted() >= sale.quantity();
            case "CLOSED" -> units == null;
            default -> true;
        };
    }

    private static String describe(Sale sale, @Nullable Units units) {
        var held =
                units == null
                        ? "none"
                        : "%d allotted and %d earmarked units of wine %s"
                                .formatted(units.allotted(), units.earmarked(), units.productId());
        return "%s is %s with %d units of wine %s, and the stock keeps %s for it"
                .formatted(sale.saleId(), sale.status(), sale.quantity(), sale.productId(), held);
    }

    private Map<UUID, Sale> sales() {
        return reader.byId(SALES, filter, Sale.class, Sale::saleId);
    }

    /// @param available the earmarked units that product-service has reported to the sale
    /// @param requests the number of the sale's allotment requests
    record Sale(
            UUID saleId,
            UUID productId,
            String status,
            int quantity,
            @Nullable Integer available,
            int requests) {}

    record Units(UUID saleId, UUID productId, int allotted, int earmarked) {}
}

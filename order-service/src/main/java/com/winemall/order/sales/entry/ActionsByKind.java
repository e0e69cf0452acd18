package com.winemall.order.sales.entry;

import com.winemall.order.sales.allocation.AllocationActionHandler;
import com.winemall.order.sales.ballot.BallotActionHandler;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.release.ReleaseActionHandler;
import com.winemall.order.sales.web.CustomerActionHandler;
import org.springframework.stereotype.Component;

/// Chooses the handler of a customer's request by the sale's kind. [SaleEntryHandler] makes that
/// choice for entries.
@Component
record ActionsByKind(
        ReleaseActionHandler releases,
        AllocationActionHandler allocations,
        BallotActionHandler ballots) {

    CustomerActionHandler of(Sale sale) {
        return switch (sale.kind()) {
            case RELEASE -> releases;
            case ALLOCATION -> allocations;
            case BALLOT -> ballots;
        };
    }
}

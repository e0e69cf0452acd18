package com.winemall.order.sales.web;

import org.springframework.stereotype.Component;
import com.winemall.order.sales.core.Sale;
/// The one place that chooses between the two ways of admission for a customer's request.
@Component
record RequestsByKind(ReleaseRequests releases, AllocationRequests allocations) {

    CustomerRequests of(Sale sale) {
        return switch (sale.kind()) {
            case RELEASE -> releases;
            case ALLOCATION -> allocations;
        };
    }
}

package com.winemall.order.sales.web;

import com.winemall.order.sales.core.Sale;
import org.springframework.stereotype.Component;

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

package com.winemall.contracts.pricing;

import com.winemall.contracts.CustomerGroupId;
import java.util.List;
import java.util.UUID;

/// What an order's prices depend on besides its lines. An order without one gets the list price or
/// the agreed price, and no automatic discount.
///
/// @param groups the customer's groups
/// @param cases the mixed cases, whose bottles are among the order's lines
/// @param hasPromoCode whether the order has a promo code, which may be limited to some wines
public record PriceRequest(
        List<CustomerGroupId> groups, List<OrderedCase> cases, boolean hasPromoCode) {

    /// The most lines in a quote or an order.
    public static final int LINES_MAX = 100;

    /// The most different mixed cases in a quote or an order. They can share their wines.
    public static final int CASES_MAX = 100;

    public PriceRequest {
        groups = List.copyOf(groups);
        cases = List.copyOf(cases);
    }

    /// A number of one mixed case.
    ///
    /// @param caseId the mixed case ID
    /// @param quantity the number of cases
    public record OrderedCase(UUID caseId, int quantity) {}
}

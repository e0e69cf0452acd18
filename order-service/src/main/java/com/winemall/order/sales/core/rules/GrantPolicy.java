package com.winemall.order.sales.core.rules;

/// How the leftover units of an ended sale go to customers who have requested more.
sealed interface GrantPolicy permits OldestRequestFirst, RequestsInListOrder, BallotRules {

    /// Places orders for requests. It is called again and again while the sale is SETTLED.
    ///
    /// @return whether the sale has to keep its units for further requests
    boolean grant();

    /// The leftover units leave the sale, so it grants no more requests.
    default void end() {}
}

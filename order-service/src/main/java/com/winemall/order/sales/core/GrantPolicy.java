package com.winemall.order.sales.core;

/// How the rest of an ended sale goes to customers who have wished for more.
sealed interface GrantPolicy permits OldestRequestFirst, RequestsInListOrder, BallotRules {

    /// Places orders for wishes. It is called again and again while the sale is SETTLED.
    ///
    /// @return whether the sale has to keep its units for further wishes
    boolean grant();

    /// The rest leaves the sale, so it grants no more wishes.
    default void end() {}
}

package com.winemall.order.orders.core.fulfilment;

/// Why a paid order must not be sent or handed over. An order can have several holds. It shows the
/// first in this list, and ending one never ends another.
public enum FulfilmentHold {
    /// The order was paid with a test payment, while the shop was in trial mode.
    TEST_PAYMENT,
    /// The customer's bank disputes the payment, or a bank statement has a reversal of it. The hold
    /// ends if the shop keeps the money.
    DISPUTE,
    /// The payment was charged back.
    CHARGEBACK,
    /// Another customer's order of the same release has the same mailbox, phone number, address or
    /// card. Staff either clear the order or cancel it.
    REVIEW,

    /// An unconfirmed customer used the mailbox of a blocked account. Staff either clear the order
    /// or cancel it. The customer does not see this hold, which would reveal that account.
    BLOCKED_MAILBOX,

    /// The order differs from the provider's ledger, or the audit names it. The hold ends when the
    /// finding is repaired or acknowledged. The holds above take precedence.
    IN_DOUBT,

    /// Bottles of the order were sold at the POS. The hold ends when bottles come in, or when this
    /// or another paid order releases them. The holds above take precedence.
    SHORT,

    /// The customer has withdrawn from bottles that are still in the shop, even before paying. The
    /// hold ends when the last open return is settled, or when staff release it. The holds above
    /// take precedence.
    WITHDRAWAL,

    /// An account has claimed a guest's order and may not be its buyer: it has changed the address
    /// from another browser, or the guest could not take the order back. Staff either clear the
    /// order or cancel it. The holds above take precedence.
    REDIRECTED,

    /// Staff have voided an entry of money that had paid the order. The hold ends when the missing
    /// money is recorded. The holds above take precedence.
    UNPAID,

    /// The order must not ship before a later day, on which the hold ends by itself. Any other hold
    /// takes precedence.
    POSTPONED
}

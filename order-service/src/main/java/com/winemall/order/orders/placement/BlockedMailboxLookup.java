package com.winemall.order.orders.placement;

/// Finds the mailboxes of blocked accounts (ADR 113).
public interface BlockedMailboxLookup {

    /// @param mailboxHash the keyed hash of a mailbox
    boolean isMailboxBlocked(String mailboxHash);
}

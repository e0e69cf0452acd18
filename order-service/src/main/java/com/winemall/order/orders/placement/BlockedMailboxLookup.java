package com.winemall.order.orders.placement;

import java.util.List;
import java.util.Set;

/// Finds the mailboxes of blocked accounts (ADR 113).
public interface BlockedMailboxLookup {

    /// Returns the blocked ones among these keyed hashes of mailboxes.
    Set<String> blockedAmong(List<String> mailboxHashes);
}

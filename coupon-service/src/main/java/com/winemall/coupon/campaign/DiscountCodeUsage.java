package com.winemall.coupon.campaign;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A discount code with the number of live orders that use it. Not thread-safe.
///
/// A customer is identified by the keyed hash of a confirmed mailbox, which is null for an
/// unconfirmed one. Further accounts are free, and further mailboxes are not (ADR 113).
public final class DiscountCodeUsage {

    private final DiscountCode code;
    private final Map<String, Integer> usesByMailboxHash;
    private int uses;

    /// @param uses the uses of all customers; ignored if the code has no total limit
    /// @param usesByMailboxHash the uses of at least those mailboxes that will be checked
    public DiscountCodeUsage(DiscountCode code, int uses, Map<String, Integer> usesByMailboxHash) {
        this.code = code;
        this.uses = uses;
        this.usesByMailboxHash = new HashMap<>(usesByMailboxHash);
    }

    public DiscountCode code() {
        return code;
    }

    public boolean hasUseLeftFor(@Nullable String mailboxHash) {
        return !isUsedUp() && !isUsedUpBy(mailboxHash);
    }

    /// Whether the code has a limit per customer, which cannot count this one.
    public boolean needsConfirmation(@Nullable String mailboxHash) {
        return code.usesPerCustomer() != null && mailboxHash == null;
    }

    boolean isUsedUp() {
        return code.usesMax() != null && uses >= code.usesMax();
    }

    boolean isUsedUpBy(@Nullable String mailboxHash) {
        return code.usesPerCustomer() != null
                && mailboxHash != null
                && usesByMailboxHash.getOrDefault(mailboxHash, 0) >= code.usesPerCustomer();
    }

    public void addUse(@Nullable String mailboxHash) {
        count(mailboxHash, 1);
    }

    public void removeUse(@Nullable String mailboxHash) {
        count(mailboxHash, -1);
    }

    private void count(@Nullable String mailboxHash, int change) {
        uses += change;
        if (mailboxHash != null) {
            usesByMailboxHash.merge(mailboxHash, change, Integer::sum);
        }
    }
}

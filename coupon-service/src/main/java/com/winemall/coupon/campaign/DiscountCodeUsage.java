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
    private final Map<String, Integer> usesByMailbox;
    private int uses;

    /// @param uses the uses of all customers; ignored if the code has no total limit
    /// @param usesByMailbox the uses of at least those mailboxes that will be checked
    public DiscountCodeUsage(DiscountCode code, int uses, Map<String, Integer> usesByMailbox) {
        this.code = code;
        this.uses = uses;
        this.usesByMailbox = new HashMap<>(usesByMailbox);
    }

    public DiscountCode code() {
        return code;
    }

    public boolean hasUseLeftFor(@Nullable String mailbox) {
        return !isUsedUp() && !isUsedUpBy(mailbox);
    }

    /// Whether the code has a limit per customer, which cannot count this one.
    public boolean needsConfirmation(@Nullable String mailbox) {
        return code.usesPerCustomer() != null && mailbox == null;
    }

    boolean isUsedUp() {
        return code.usesMax() != null && uses >= code.usesMax();
    }

    boolean isUsedUpBy(@Nullable String mailbox) {
        return code.usesPerCustomer() != null
                && mailbox != null
                && usesByMailbox.getOrDefault(mailbox, 0) >= code.usesPerCustomer();
    }

    public void addUse(@Nullable String mailbox) {
        count(mailbox, 1);
    }

    public void removeUse(@Nullable String mailbox) {
        count(mailbox, -1);
    }

    private void count(@Nullable String mailbox, int change) {
        uses += change;
        if (mailbox != null) {
            usesByMailbox.merge(mailbox, change, Integer::sum);
        }
    }
}

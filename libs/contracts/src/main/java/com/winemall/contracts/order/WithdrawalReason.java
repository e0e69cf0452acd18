package com.winemall.contracts.order;

/// The customer's reason for a withdrawal.
public enum WithdrawalReason {
    CHANGED_MIND,
    /// The bottle broke or leaked.
    DAMAGED,
    /// The wine is corked or spoilt.
    FAULTY,
    WRONG_WINE;

    public boolean isMerchantFault() {
        return this != CHANGED_MIND;
    }
}

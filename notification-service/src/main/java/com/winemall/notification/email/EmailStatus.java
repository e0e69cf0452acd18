package com.winemall.notification.email;

/// An operator can send an email again that is SENT, FAILED, IN_DOUBT or SUPPRESSED.
public enum EmailStatus {
    /// The customer is not known yet. The email becomes PENDING when the customer's address
    /// arrives.
    WAITING_FOR_ADDRESS,
    /// Due at `due_at`, for the first or a further attempt.
    PENDING,
    /// Claimed by an instance until `due_at`.
    SENDING,
    SENT,
    /// Rejected by the provider, or postponed too often.
    FAILED,
    /// The provider may or may not have sent it: the instance crashed during the request, or the
    /// response was lost. [EmailResendRepository#resendInDoubt] resends most such emails once.
    IN_DOUBT,
    /// Expired, or not needed any more: a payment reminder for a paid order, a restock notice that
    /// the customer has ended, or the news of a position on a waitlist that has ended. Also an
    /// email that exceeds the daily quota of its recipient; see `last_error`.
    WITHDRAWN,
    /// The address had a permanent bounce or a complaint; see `last_error`.
    SUPPRESSED,
    /// The customer's account was deleted.
    RECIPIENT_DELETED
}

package com.winemall.contracts.user;

import java.time.Instant;

/// A user's latest email marketing consent decision.
///
/// @param agreed false if the consent was withdrawn
/// @param imported true if the decision comes from the merchant's file; no email confirms it
/// @param unsubscribeToken the token for the link `/api/marketing/unsubscribe?token=`. It can
///   withdraw the consent, and do nothing else
public record MarketingDecision(
        boolean agreed, Instant at, boolean imported, String unsubscribeToken) {}

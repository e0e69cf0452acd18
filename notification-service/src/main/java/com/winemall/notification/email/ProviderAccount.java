package com.winemall.notification.email;

import org.jspecify.annotations.Nullable;

/// The shop's account at its email provider, as the provider has reported it.
///
/// @param sandbox whether the provider delivers only to verified addresses
/// @param perSecond the maximum sending rate
/// @param dailyQuota the most emails in any 24 hours; null if there is no limit
/// @param sentLast24Hours the emails that count against that quota, also those of other senders
public record ProviderAccount(
        boolean sandbox, double perSecond, @Nullable Long dailyQuota, long sentLast24Hours) {}

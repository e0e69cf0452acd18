package com.winemall.simulators.ses;

import java.util.List;

/// The state and the quotas of the SES account.
///
/// @param sandbox whether only verified recipients get emails
/// @param verified the verified recipients
/// @param perSecond the maximum sending rate
/// @param dailyQuota the most emails in any 24 hours, or -1 for no limit
record AccountSettings(boolean sandbox, List<String> verified, double perSecond, long dailyQuota) {

    static final AccountSettings UNLIMITED = new AccountSettings(false, List.of(), 10_000, -1);
}

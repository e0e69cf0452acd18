package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.coupon.code.NormalizedCode;
import java.util.UUID;

/// A coupon that is assigned to a customer.
///
/// @param claimId the reference of the admission
public record Coupon(NormalizedCode code, CampaignId campaignId, CustomerId owner, UUID claimId) {}

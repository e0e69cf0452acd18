package com.winemall.coupon.redemption;

import com.winemall.contracts.CustomerId;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.code.NormalizedCode;

/// A customer's coupon with its terms, locked for the transaction.
public record AssignedCoupon(NormalizedCode code, CustomerId owner, CouponTerms terms) {}

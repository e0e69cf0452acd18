package com.winemall.coupon;

import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;

/// The problem codes of coupon-service. Why an order could not use a promo code is in
/// `PromoCodeProblem`.
public interface CouponApiProblem {

    Problem CAMPAIGN_NOT_FOUND =
            new Problem("CAMPAIGN_NOT_FOUND", 404, "The campaign does not exist");
    Problem CAMPAIGN_NOT_OPEN = new Problem("CAMPAIGN_NOT_OPEN", 409, "The campaign is not open");
    Problem CAMPAIGN_NOT_OVER = new Problem("CAMPAIGN_NOT_OVER", 409, "The campaign has not ended");
    Problem CAMPAIGN_LIMIT_REACHED =
            new Problem("CAMPAIGN_LIMIT_REACHED", 409, "Too many coupons for one campaign");
    Problem CLAIM_NOT_FOUND = new Problem("CLAIM_NOT_FOUND", 404, "You have no claim");
    Problem NOT_WAITING = new Problem("NOT_WAITING", 404, "You are not on the waitlist");
    Problem INELIGIBLE = new Problem("INELIGIBLE", 403, "You cannot claim this coupon");
    Problem COUPON_NOT_FOUND = new Problem("COUPON_NOT_FOUND", 404, "You do not have this coupon");
    Problem COUPON_IN_USE = new Problem("COUPON_IN_USE", 409, "An order is using the coupon");
    Problem DISCOUNT_CODE_NOT_FOUND =
            new Problem("DISCOUNT_CODE_NOT_FOUND", 404, "The discount code does not exist");
    Problem DISCOUNT_CODE_EXISTS =
            new Problem("DISCOUNT_CODE_EXISTS", 409, "The discount code already exists");
    Problem DISCOUNT_CODE_CLOSED =
            new Problem("DISCOUNT_CODE_CLOSED", 409, "The discount code is closed");
    Problem DISCOUNT_CODE_EXPIRED =
            new Problem("DISCOUNT_CODE_EXPIRED", 409, "The discount code has expired");
    Problem DISCOUNT_CODE_NOT_YET_VALID =
            new Problem("DISCOUNT_CODE_NOT_YET_VALID", 409, "The discount code is not valid yet");
    Problem DISCOUNT_CODE_USED_UP =
            new Problem("DISCOUNT_CODE_USED_UP", 409, "The discount code has no uses left");
    Problem DISCOUNT_CODE_ALREADY_USED =
            new Problem("DISCOUNT_CODE_ALREADY_USED", 409, "You have already used the code");

    static ProblemException unknownCampaign(Object id) {
        return new ProblemException(CAMPAIGN_NOT_FOUND, "No campaign has the id " + id);
    }
}

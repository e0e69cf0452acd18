package com.winemall.order.shop;

import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.starter.clients.api.coupon.PromoCodeLookupApi.PromoCodeOutcome;
import com.winemall.starter.clients.api.product.PriceLookupApi.PriceLookup;
import com.winemall.starter.clients.api.product.PriceLookupApi.PricedBasket;

/// Asks the saga's participants what they would reply to an order. Call it outside a transaction.
/// Both methods throw `SERVICE_UNAVAILABLE` if the service does not respond.
public interface PricingClient {

    PricedBasket prices(PriceLookup basket);

    PromoCodeOutcome dryRun(RedeemCoupon command);
}

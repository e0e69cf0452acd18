package com.winemall.order.shop.clients;

import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.order.shop.PricingClient;
import com.winemall.starter.clients.LookupFailure;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.coupon.PromoCodeLookupApi;
import com.winemall.starter.clients.api.coupon.PromoCodeLookupApi.PromoCodeOutcome;
import com.winemall.starter.clients.api.product.PriceLookupApi;
import com.winemall.starter.clients.api.product.PriceLookupApi.PriceLookup;
import com.winemall.starter.clients.api.product.PriceLookupApi.PricedBasket;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

@Component
class HttpPricingClient implements PricingClient {

    private final ServiceClientFactory clients;

    HttpPricingClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public PricedBasket prices(PriceLookup basket) {
        try {
            return clients.withServiceKey(PriceLookupApi.class, ShopService.PRODUCTS)
                    .prices(basket);
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e, "product-service did not return the prices; try again in a moment");
        }
    }

    @Override
    public PromoCodeOutcome dryRun(RedeemCoupon command) {
        try {
            return clients.withServiceKey(PromoCodeLookupApi.class, ShopService.COUPONS)
                    .dryRun(command);
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e, "coupon-service did not check the promo code; try again in a moment");
        }
    }
}

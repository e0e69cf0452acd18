package com.winemall.product.discounts;

import com.winemall.starter.clients.LookupFailure;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.ShopFileLookupApi;
import com.winemall.starter.web.ProblemException;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/// Looks up the shop's pictures, which order-service stores.
@Component
class ShopPictureClient {

    private static final Pattern NAME = Pattern.compile("[0-9a-f]+\\.(png|jpg)");

    private final ServiceClientFactory clients;

    ShopPictureClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    /// @throws ProblemException `SERVICE_UNAVAILABLE` if order-service does not respond
    boolean exists(String name) {
        if (!NAME.matcher(name).matches()) {
            return false;
        }
        try {
            clients.withServiceKey(ShopFileLookupApi.class, ShopService.ORDERS).picture(name);
            return true;
        } catch (HttpClientErrorException.NotFound _) {
            return false;
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e, "The picture could not be checked with order-service; retry in a moment");
        }
    }
}

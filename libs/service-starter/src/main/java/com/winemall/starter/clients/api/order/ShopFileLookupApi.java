package com.winemall.starter.clients.api.order;

import com.winemall.contracts.LocalizedText;
import com.winemall.starter.clients.ReadTimeout;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-service API that serves the shop's immutable texts and images. Each endpoint
/// responds with 404 if there is no such file.
@ReadTimeout(seconds = 2)
public interface ShopFileLookupApi {

    /// Returns a version of the terms of sale.
    @GetExchange("/shop-texts/TERMS/{version}")
    LocalizedText terms(@PathVariable String version);

    /// Returns an uploaded image.
    @GetExchange("/shop-pictures/{name}")
    Picture picture(@PathVariable String name);

    /// @param type the media type, `image/jpeg` or `image/png`
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Picture(String type, byte[] content) {}
}

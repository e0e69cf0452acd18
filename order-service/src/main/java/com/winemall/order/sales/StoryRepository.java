package com.winemall.order.sales;

import com.winemall.contracts.SaleId;
import com.winemall.starter.clients.api.SaleStory;
import java.util.Optional;

/// The stories of offers. No rule of a sale depends on them, so they change without its lock.
public interface StoryRepository {

    /// Returns empty if the offer has neither a text nor a picture.
    Optional<SaleStory> find(SaleId offer);

    /// Replaces the story of an offer.
    void store(SaleId offer, SaleStory story);
}

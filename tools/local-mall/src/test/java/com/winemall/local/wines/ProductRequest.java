package com.winemall.local.wines;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/products`.
///
/// @param nonVintage true for a blend of several years
/// @param bottleMl the bottle size in millilitres; 750 by default
/// @param abv alcohol by volume, in percent
/// @param price the price per bottle, in won
/// @param initialStock bottles on hand
/// @param reorderPoint the available stock at or below which more is ordered
/// @param reorderQuantity bottles ordered at a time; if absent, none are
record ProductRequest(
        String name,
        String producer,
        WineStyle type,
        String country,
        String region,
        List<String> grapes,
        @Nullable Integer vintage,
        @Nullable Boolean nonVintage,
        @Nullable Integer bottleMl,
        BigDecimal abv,
        long price,
        @Nullable Boolean featured,
        int initialStock,
        @Nullable Integer reorderPoint,
        @Nullable Integer reorderQuantity,
        @Nullable Boolean advertised,
        @Nullable String adManagerEmail,
        @Nullable String stockManagerEmail,
        String description,
        String nameKo,
        String producerKo,
        String descriptionKo) {

    public ProductRequest {
        grapes = List.copyOf(grapes);
    }
}

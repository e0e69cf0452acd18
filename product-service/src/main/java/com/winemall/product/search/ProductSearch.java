package com.winemall.product.search;

import com.winemall.product.wine.WineStatus;
import com.winemall.product.wine.WineType;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Filters and order of a product search.
///
/// @param q the search query
/// @param partial whether to fall back to products that match only some words of `q`
/// @param country the country name in any language, or its ISO 3166 code
/// @param region the region in any language, including its subregions
/// @param grape the grape variety in any language, including its synonyms
/// @param producer the producer, as a product names it in English or Korean
/// @param vintage a year, or `NV` for non-vintage wines
/// @param bottleMl the bottle size, in millilitres
/// @param type the wine type
/// @param minPrice the minimum price, in minor units of the shop's currency
/// @param maxPrice the maximum price, in minor units of the shop's currency
/// @param available true for products in stock, false for products out of stock
/// @param forSale true for products on sale, false for products taken off sale
/// @param status the statuses to include; defaults to `PUBLISHED`. Other statuses are visible only
///   to staff
/// @param featured true for featured products, false for the others
/// @param variantsOf the ID of a product whose other sizes and vintages to return
/// @param sort the sort key: `name`, `nameKo`, `price`, `vintage`, `newest`, `featured` or
///   `available`. A leading `-` or trailing `,desc` reverses it. Defaults to relevance with `q`,
///   otherwise to name
record ProductSearch(
        @Nullable @Size(max = 200) String q,
        @Nullable Boolean partial,
        @Nullable @Size(max = 100) String country,
        @Nullable @Size(max = 100) String region,
        @Nullable @Size(max = 130) String grape,
        @Nullable @Size(max = 200) String producer,
        @Nullable @Pattern(regexp = "\\d{4}|NV", message = "must be a year or NV") String vintage,
        @Nullable @Min(1) Integer bottleMl,
        @Nullable WineType type,
        @Nullable @Min(0) Long minPrice,
        @Nullable @Min(0) Long maxPrice,
        @Nullable Boolean available,
        @Nullable Boolean forSale,
        @Nullable Set<@NotNull WineStatus> status,
        @Nullable Boolean featured,
        @Nullable UUID variantsOf,
        @Nullable String sort) {

    static final String NON_VINTAGE = "NV";

    private static final String ASCENDING = ",asc";
    private static final String DESCENDING = ",desc";

    /// An empty parameter counts as absent: HTML forms send all their fields.
    ProductSearch {
        country = valueOf(country);
        region = valueOf(region);
        grape = valueOf(grape);
        producer = valueOf(producer);
        vintage = valueOf(vintage);
        sort = order(valueOf(sort));
    }

    static ProductSearch of(String q, boolean partial) {
        return new ProductSearch(
                q, partial, null, null, null, null, null, null, null, null, null, null, null, null,
                null, null, null);
    }

    /// Returns the statuses of the wines that this search may find, as an SQL parameter. Staff have
    /// to request the others, so that the storefront shows them what it shows to customers.
    String[] statuses(boolean forStaff) {
        return (status == null || status.isEmpty() ? Set.of(WineStatus.PUBLISHED) : status)
                .stream()
                        .filter(it -> forStaff || it == WineStatus.PUBLISHED)
                        .map(WineStatus::name)
                        .toArray(String[]::new);
    }

    private static @Nullable String valueOf(@Nullable String parameter) {
        return parameter == null || parameter.isBlank() ? null : parameter;
    }

    private static @Nullable String order(@Nullable String sort) {
        if (sort != null && sort.endsWith(DESCENDING)) {
            return "-" + sort.substring(0, sort.length() - DESCENDING.length());
        }
        if (sort != null && sort.endsWith(ASCENDING)) {
            return sort.substring(0, sort.length() - ASCENDING.length());
        }
        return sort;
    }
}

package com.winemall.product.search;

/// A filter whose choices are listed with the numbers of their wines.
enum Facet {
    COUNTRY,
    REGION,
    GRAPE,
    PRODUCER,
    VINTAGE,
    BOTTLE_ML
}

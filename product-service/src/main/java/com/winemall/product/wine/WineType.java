package com.winemall.product.wine;

import java.util.List;

public enum WineType {
    RED,
    WHITE,
    ROSE,
    SPARKLING,
    DESSERT,
    FORTIFIED,

    /// Not a wine, but something that is sold and taxed with it, such as a gift box. Its pack size
    /// is 0, which is how all other services know that it has no bottles.
    GOODS;

    /// Returns all types except [#GOODS].
    public static List<WineType> wines() {
        return List.of(RED, WHITE, ROSE, SPARKLING, DESSERT, FORTIFIED);
    }
}

package com.winemall.product.catalogue;

public enum WineType {
    RED,
    WHITE,
    ROSE,
    SPARKLING,
    DESSERT,
    FORTIFIED
}

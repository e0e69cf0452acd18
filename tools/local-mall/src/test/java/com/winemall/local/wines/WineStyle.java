package com.winemall.local.wines;

enum WineStyle {
    RED,
    WHITE,
    ROSE,
    SPARKLING,
    DESSERT,
    FORTIFIED
}

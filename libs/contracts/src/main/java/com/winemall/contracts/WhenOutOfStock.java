package com.winemall.contracts;

/// What happens to the order if the wine is out of stock: it is cancelled, or becomes a backorder.
public enum WhenOutOfStock {
    CANCEL,
    BACKORDER
}

package com.winemall.order.orders.core;

import com.winemall.contracts.LocalizedText;

/// A shop in which orders are collected.
///
/// @param licence number of the licence to sell alcohol there
public record Store(
        StoreId id,
        LocalizedText name,
        LocalizedText address,
        LocalizedText hours,
        String licence) {}

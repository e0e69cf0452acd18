package com.winemall.order.sales.web;

import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.HolidayCache;
import com.winemall.order.shop.ShopOpenGate;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.Caller;
import org.springframework.stereotype.Component;

/// The checks of requests to sales that depend on the caller and the shop, and not on the sale.
/// None needs the database. Each method throws a [ProblemException] if the request is rejected.
@Component
public record SaleGate(
        AgeCheck age, ShopOpenGate shopOpenGate, HolidayCache holidays, DataLossGate dataLossGate) {

    public void requireForEntry(Caller caller) {
        age.requireForOrdering(caller);
        caller.requireConfirmedEmail();
        shopOpenGate.requireOpenFor(caller);
        requireSelling();
    }

    public void requireForRequest(Caller caller) {
        shopOpenGate.requireOpenFor(caller);
        holidays.requireOpen();
    }

    /// In an allocation, a request becomes an order for a customer who may never have ordered, so
    /// the customer has to pass the same checks as for ordering.
    public void requireForRequestBeyondShare(Caller caller) {
        requireForRequest(caller);
        caller.requireConfirmedEmail();
        age.requireForOrdering(caller);
    }

    /// Checks that the shop places orders now, including those that staff grant.
    public void requireSelling() {
        holidays.requireOpen();
        dataLossGate.requireNoDataLoss();
    }
}

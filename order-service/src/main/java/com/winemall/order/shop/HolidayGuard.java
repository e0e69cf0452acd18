package com.winemall.order.shop;

import com.winemall.starter.web.ProblemException;

/// Lets a module that depends on this one object to a holiday.
public interface HolidayGuard {

    /// Is called in the transaction that stores the holiday, under the lock of
    /// [HolidayCache#lockPlanned].
    ///
    /// @throws ProblemException if the shop must not close in this period
    void check(Holiday holiday);
}

package com.winemall.order.shop;

import org.springframework.data.repository.Repository;

/// Loads the [HolidayPlan].
public interface HolidayPlans extends Repository<HolidayPlan, Boolean> {

    HolidayPlan findOneById(boolean id);
}

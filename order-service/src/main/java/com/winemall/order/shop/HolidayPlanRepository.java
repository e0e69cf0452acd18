package com.winemall.order.shop;

import jakarta.persistence.LockModeType;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// Loads the [HolidayPlan].
public interface HolidayPlanRepository extends Repository<HolidayPlan, Boolean> {

    HolidayPlan findOneById(boolean id);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    HolidayPlan findLockedById(boolean id);
}

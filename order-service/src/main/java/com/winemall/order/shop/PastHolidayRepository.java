package com.winemall.order.shop;

import java.time.Instant;
import java.util.List;
import org.springframework.data.repository.Repository;

/// Loads and stores [PastHoliday]s.
public interface PastHolidayRepository extends Repository<PastHoliday, Instant> {

    /// Replaces a holiday with the same start. The caller has locked the [HolidayPlan].
    PastHoliday save(PastHoliday holiday);

    List<PastHoliday> findByOpenAtAfterOrderByClosedAt(Instant time);
}

package com.winemall.firstcome.rows;

import com.winemall.firstcome.pool.Admission;
import org.jspecify.annotations.Nullable;

/// A row of `admission`.
///
/// @param code the reason why the admission was rejected, or the name under which the statistics
///   count its end
/// @param releasedUnits the units released so far; see `AdmissionSettlementService.reduce`
public record AdmissionRow(
        Admission admission, AdmissionState state, @Nullable String code, int releasedUnits) {

    public AdmissionRow(Admission admission, AdmissionState state, @Nullable String code) {
        this(admission, state, code, 0);
    }
}

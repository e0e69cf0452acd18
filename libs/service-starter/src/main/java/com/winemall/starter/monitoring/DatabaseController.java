package com.winemall.starter.monitoring;

import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.RestController;

/// Internal endpoints behind `/api/databases`. The gateway does not route to them.
@RestController
class DatabaseController implements DatabaseApi {

    private final DataLossService dataLosses;
    private final ClockSkewMonitor clocks;
    private final String service;

    DatabaseController(
            DataLossService dataLosses, ClockSkewMonitor clocks, Environment environment) {
        this.dataLosses = dataLosses;
        this.clocks = clocks;
        this.service = environment.getRequiredProperty("spring.application.name");
    }

    @RolesAllowed("ADMIN")
    @Override
    public DatabaseState state() {
        return new DatabaseState(service, dataLosses.open().orElse(null), clocks.differing());
    }

    @RolesAllowed("ADMIN")
    @Override
    public DatabaseState resolve(UUID id, DataLossResolution body) {
        if (!dataLosses.resolve(id, Caller.current().nameAndId(), body.reason())) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "There is no data loss " + id);
        }
        return state();
    }
}

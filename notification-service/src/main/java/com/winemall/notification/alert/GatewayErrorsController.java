package com.winemall.notification.alert;

import com.winemall.settings.http.GatewayErrorsReport;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// A gateway calls this every 15 seconds while its error rate is high. The gateway has no route to
/// this endpoint.
@RestController
class GatewayErrorsController {

    private final AlertJob job;

    GatewayErrorsController(AlertJob job) {
        this.job = job;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @PostMapping(GatewayErrorsReport.PATH)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report() {
        job.observeGatewayErrors();
    }
}

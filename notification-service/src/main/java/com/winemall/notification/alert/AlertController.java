package com.winemall.notification.alert;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Serves the latest evaluation of the alert rules. No request causes a query.
@RestController
class AlertController {

    private final AlertJob job;

    AlertController(AlertJob job) {
        this.job = job;
    }

    @Operation(
            summary = "List firing alerts",
            description =
                    """
                    The shop evaluates its alert rules every 15 seconds. The list is empty if the
                    evaluation is turned off in favour of Prometheus.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/alerts")
    AlertStatus list() {
        return job.status();
    }

    @Operation(
            summary = "Check that the shop is healthy",
            description =
                    """
                    For an external uptime monitor. Returns 503 without details while a critical
                    alert is firing, the evaluation of the alert rules has stopped, or emails cannot
                    be delivered.
                    """)
    @PermitAll
    @GetMapping("/api/uptime")
    Uptime uptime() {
        if (!job.status().passesUptimeCheck()) {
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE, "The shop needs attention");
        }
        return new Uptime("UP");
    }

    /// The result of a successful uptime check.
    ///
    /// @param status always `UP`
    record Uptime(String status) {}
}

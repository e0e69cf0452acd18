package com.winemall.orchestrator.audit;

import com.winemall.orchestrator.audit.AuditResults.Findings;
import com.winemall.starter.audit.Check;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShopAuditController {

    private final ShopAudit audit;
    private final AuditResults results;

    ShopAuditController(ShopAudit audit, AuditResults results) {
        this.audit = audit;
        this.results = results;
    }

    /// Audits the shop now.
    @Operation(summary = "Run the audit of the whole shop")
    @GetMapping("/api/audit")
    List<Check> audit(
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        var checks = audit.run(authorization);
        results.save(checks);
        return checks;
    }

    /// The result of the last audit, scheduled or not.
    @Operation(summary = "Get the result of the last audit")
    @GetMapping("/api/audit/latest")
    Findings latest() {
        return results.latest();
    }
}

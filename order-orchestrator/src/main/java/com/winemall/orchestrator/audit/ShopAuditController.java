package com.winemall.orchestrator.audit;

import com.winemall.audit.Check;
import com.winemall.orchestrator.audit.AuditResults.Findings;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShopAuditController {

    private final ShopAudit audit;
    private final AuditProgress progress;
    private final AuditConclusion conclusion;
    private final AuditResults results;

    ShopAuditController(
            ShopAudit audit,
            AuditProgress progress,
            AuditConclusion conclusion,
            AuditResults results) {
        this.audit = audit;
        this.progress = progress;
        this.conclusion = conclusion;
        this.results = results;
    }

    /// Audits the shop now. With `onlyChanges`, it checks what has changed since the last run and
    /// what the open findings name, like a scheduled audit.
    @Operation(summary = "Run the audit of the whole shop")
    @GetMapping("/api/audit")
    List<Check> audit(
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization,
            @RequestParam(defaultValue = "false") boolean onlyChanges) {
        var scope = onlyChanges ? progress.changes() : progress.everything();
        return conclusion.draw(scope, audit.run(authorization, scope), authorization);
    }

    /// The result of the last audit, scheduled or not.
    @Operation(summary = "Get the result of the last audit")
    @GetMapping("/api/audit/latest")
    Findings latest() {
        return results.latest();
    }
}

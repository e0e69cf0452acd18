package com.winemall.audit.repair;

import com.winemall.audit.AuditRule;
import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// The internal per-service repair API. order-orchestrator calls it with the operator's token.
@ReadTimeout(seconds = 20)
public interface RepairApi {

    @PostExchange("/repairs/previews")
    List<RepairService.Preview> preview(@Valid @RequestBody NamedFinding finding);

    /// Runs the plan that a preview has shown. Responds with 409 if there is no such plan any more.
    @PostExchange("/repairs/runs/{name}/{version}")
    void run(
            @PathVariable String name,
            @PathVariable String version,
            @Valid @RequestBody NamedFinding finding);

    /// Runs the [Resync] with this name.
    @PostExchange("/repairs/read-models/{name}")
    void resync(@PathVariable String name, @Valid @RequestBody Resync.Gap gap);

    record NamedFinding(@NotNull AuditRule rule, @NotNull UUID subject) {}
}

package com.winemall.starter.audit;

import com.winemall.starter.web.Caller;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// A service's repairs, on its own port. order-orchestrator calls it with the operator's token.
@RestController
class RepairController {

    private final Repairs repairs;

    RepairController(Repairs repairs) {
        this.repairs = repairs;
    }

    @PostMapping("/repairs/previews")
    List<Repairs.Preview> preview(
            Caller caller,
            @RequestHeader(HttpHeaders.AUTHORIZATION) String authorization,
            @Valid @RequestBody NamedFinding finding) {
        return repairs.preview(finding.request(caller, authorization));
    }

    @PostMapping("/repairs/runs/{name}/{version}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void run(
            Caller caller,
            @RequestHeader(HttpHeaders.AUTHORIZATION) String authorization,
            @PathVariable String name,
            @PathVariable String version,
            @Valid @RequestBody NamedFinding finding) {
        if (!repairs.run(finding.request(caller, authorization), name, version)) {
            throw Repairs.outdated();
        }
    }

    record NamedFinding(@NotNull String rule, @NotNull String subject) {

        Repair.Request request(Caller caller, String authorization) {
            return new Repair.Request(rule, subject, caller.nameAndId(), authorization);
        }
    }
}

package com.winemall.starter.audit;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Serves the [CopyRepair] beans on the service's own port. order-orchestrator calls it with the
/// operator's token.
@RestController
class CopyRepairController {

    private final ObjectProvider<CopyRepair> repairs;

    CopyRepairController(ObjectProvider<CopyRepair> repairs) {
        this.repairs = repairs;
    }

    @PostMapping("/repairs/copies/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void mend(@PathVariable String name, @Valid @RequestBody CopyRepair.Gap gap) {
        repairs.stream()
                .filter(repair -> repair.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There is no repair named " + name))
                .action()
                .accept(gap);
    }
}

package com.winemall.audit.repair;

import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RepairController implements RepairApi {

    private final ObjectProvider<Resync> resyncs;
    private final RepairService repairs;

    RepairController(ObjectProvider<Resync> resyncs, RepairService repairs) {
        this.resyncs = resyncs;
        this.repairs = repairs;
    }

    @RolesAllowed("ADMIN")
    @Override
    public List<RepairService.Preview> preview(NamedFinding finding) {

        return repairs.preview(request(finding));
    }

    @RolesAllowed("ADMIN")
    @Override
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void run(String name, String version, NamedFinding finding) {

        if (!repairs.run(request(finding), name, version)) {
            throw RepairService.outdated();
        }
    }

    @RolesAllowed("ADMIN")
    @Override
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void resync(String name, Resync.Gap gap) {
        resyncs.stream()
                .filter(repair -> repair.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There is no repair named " + name))
                .action()
                .accept(gap);
    }

    private static Repair.Request request(NamedFinding finding) {
        return new Repair.Request(
                finding.rule(),
                finding.subject(),
                Caller.current().nameAndId(),
                Caller.currentAuthorization());
    }
}

package com.winemall.audit.repair;

import com.winemall.contracts.LocalizedText;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/// Previews and runs the [Repair] beans of one service.
public class RepairService {

    public static final Problem REPAIR_OUTDATED =
            new Problem("REPAIR_OUTDATED", 409, "The repair preview is outdated");

    private static final Logger log = LoggerFactory.getLogger(RepairService.class);

    private final ObjectProvider<Repair> repairs;

    RepairService(ObjectProvider<Repair> repairs) {
        this.repairs = repairs;
    }

    public List<Preview> preview(Repair.Request request) {
        return plans(request).map(Preview::of).toList();
    }

    /// Runs the plan that a preview has shown.
    ///
    /// @param version the version of that preview
    /// @return false if there is no such plan any more; nothing has changed then
    public boolean run(Repair.Request request, String name, String version) {
        var plan =
                plans(request)
                        .filter(it -> it.name().equals(name) && versionOf(it).equals(version))
                        .findFirst();
        if (plan.isEmpty()) {
            return false;
        }
        plan.get().action().run();
        log.atWarn()
                .addKeyValue("repair", name)
                .addKeyValue("subject", request.subject())
                .log("repair executed");
        return true;
    }

    /// Returns the problem to respond with if [#run] returned false.
    public static ProblemException outdated() {
        return new ProblemException(
                REPAIR_OUTDATED, "The data has changed since the preview. Request a new preview");
    }

    private Stream<Repair.Plan> plans(Repair.Request request) {
        return repairs.orderedStream()
                .filter(repair -> request.rule().repairs().contains(repair.kind()))
                .flatMap(repair -> repair.plans(request).stream());
    }

    private static String versionOf(Repair.Plan plan) {
        var steps = plan.steps().stream().map(it -> it.text().en() + " " + it.amount()).toList();
        return HexFormat.of().formatHex(Sha256.of(steps.toString()), 0, 8);
    }

    /// @param version the plan version, which changes with the steps
    public record Preview(
            String name, LocalizedText title, List<Repair.RepairStep> steps, String version) {

        static Preview of(Repair.Plan plan) {
            return new Preview(plan.name(), plan.title(), plan.steps(), versionOf(plan));
        }
    }
}

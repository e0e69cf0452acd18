package com.winemall.orchestrator.saga;

import com.winemall.orchestrator.saga.Stage.Milestone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps and milestones of a saga, in order.
///
/// @param version the definition version. A running saga keeps the version it started with
/// @param canceled the final milestone once all steps are compensated
public record SagaDefinition(String name, int version, List<Stage> stages, Milestone canceled) {

    /// @throws IllegalArgumentException if a step after the pivot may be rejected, if two steps
    ///   have the same name, or if the last stage is a step
    public SagaDefinition {
        stages = List.copyOf(stages);
        var steps = steps(stages);
        if (!(stages.getLast() instanceof Milestone)) {
            throw new IllegalArgumentException(name + " does not end with a milestone");
        }
        if (steps.stream().map(Step::name).distinct().count() != steps.size()) {
            throw new IllegalArgumentException(name + " has two steps with the same name");
        }
        if (steps.stream()
                .dropWhile(step -> step.kind() != Step.Kind.PIVOT)
                .skip(1)
                .anyMatch(step -> step.kind() != Step.Kind.RETRIABLE)) {
            throw new IllegalArgumentException(
                    name + " has a step after its pivot that is not retriable");
        }
    }

    /// Returns the first stage that applies to this order.
    Stage first(Saga saga) {
        return next(saga, 0);
    }

    /// The stage after a completed step.
    Stage after(Step step, Saga saga) {
        return next(saga, stages.indexOf(step) + 1);
    }

    /// The stage after a milestone.
    Stage after(SagaState milestone, Saga saga) {
        for (int i = 0; i < stages.size(); i++) {
            if (stages.get(i) instanceof Milestone(var state, _) && state == milestone) {
                return next(saga, i + 1);
            }
        }
        throw new IllegalStateException(name + " has no milestone " + milestone);
    }

    public Optional<Milestone> milestone(SagaState state) {
        return Stream.concat(stages.stream(), Stream.of(canceled))
                .filter(Milestone.class::isInstance)
                .map(Milestone.class::cast)
                .filter(milestone -> milestone.state() == state)
                .findFirst();
    }

    public Step step(String stepName) {
        return steps().stream()
                .filter(step -> step.name().equals(stepName))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " has no step " + stepName));
    }

    List<Step> steps() {
        return steps(stages);
    }

    private static List<Step> steps(List<Stage> stages) {
        return stages.stream().filter(Step.class::isInstance).map(Step.class::cast).toList();
    }

    private Stage next(Saga saga, int from) {
        return stages.stream()
                .skip(from)
                .filter(stage -> !(stage instanceof Step step) || step.condition().test(saga))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " has no further stage"));
    }
}

package com.winemall.orchestrator.saga.web;

import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Group;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Minute;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The counts of open and recently ended sagas.
///
/// @param open the open sagas, by state
/// @param minutes the sagas that ended in each minute of the last hour
/// @param undecided the number of open sagas that have not yet published an outcome, so their
///   orders are `PENDING`
record SagaSummary(List<Open> open, List<Minute> minutes, long undecided) {

    static SagaSummary of(List<Group> groups, List<Minute> minutes) {
        Map<SagaState, Open> open = new EnumMap<>(SagaState.class);
        for (var group : groups) {
            open.merge(
                    group.state(),
                    new Open(group.state(), group.sagas(), group.stuck()),
                    (one, other) ->
                            new Open(
                                    one.state(),
                                    one.sagas() + other.sagas(),
                                    one.stuck() + other.stuck()));
        }
        return new SagaSummary(
                List.copyOf(open.values()),
                minutes,
                groups.stream().mapToLong(Group::undecided).sum());
    }

    /// The open sagas in one state.
    ///
    /// @param state the saga state
    /// @param sagas the number of sagas in this state
    /// @param stuck how many of them are stuck
    record Open(SagaState state, long sagas, long stuck) {}
}

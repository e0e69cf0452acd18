package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.messaging.deadletter.DeadLetter.Outcome;
import com.winemall.starter.messaging.deadletter.DeadLetter.Status;
import com.winemall.starter.messaging.deadletter.DeadLetterRepository.Search;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.RestController;

/// The admin endpoints for this service's dead letters.
@RestController
class DeadLetterController implements DeadLetterApi {

    private static final Problem WRONG_STATUS =
            new Problem("WRONG_STATUS", 409, "The dead letter was already redriven or discarded");

    private final DeadLetterRepository deadLetterRepository;
    private final DeadLetterHandler handler;
    private final String service;

    DeadLetterController(
            DeadLetterRepository deadLetterRepository,
            DeadLetterHandler handler,
            Environment environment) {
        this.deadLetterRepository = deadLetterRepository;
        this.handler = handler;
        this.service = environment.getRequiredProperty("spring.application.name");
    }

    @RolesAllowed("ADMIN")
    @Override
    public PageOf<DeadLetterView> search(
            @Nullable String topic, @Nullable Status status, @Nullable String q, Paging paging) {
        var search = new Search(topic, status, q);
        var letters = deadLetterRepository.search(search, paging.offset(), paging.size());
        return PageOf.of(letters, paging, () -> deadLetterRepository.count(search)).map(this::view);
    }

    @RolesAllowed("ADMIN")
    @Override
    public DeadLetterView redrive(UUID id) {
        return toResponse(handler.redrive(id, Caller.current().nameAndId()), id);
    }

    @RolesAllowed("ADMIN")
    @Override
    public DeadLetterView discard(UUID id, Discard body) {
        return toResponse(handler.discard(id, Caller.current().nameAndId(), body.reason()), id);
    }

    private DeadLetterView toResponse(Outcome outcome, UUID id) {
        return switch (outcome) {
            case Outcome.Done(var letter) -> view(letter);
            case Outcome.Conflict(var status) ->
                    throw new ProblemException(
                            WRONG_STATUS, "The dead letter is already " + status);
            case Outcome.Unknown _ ->
                    throw new ProblemException(
                            CommonProblem.NOT_FOUND, "There is no dead letter " + id);
        };
    }

    private DeadLetterView view(DeadLetter letter) {
        return DeadLetterView.of(letter, service);
    }
}

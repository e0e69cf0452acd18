package com.winemall.orchestrator.deadletters;

import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.messaging.deadletter.DeadLetter.Status;
import com.winemall.starter.messaging.deadletter.DeadLetterApi;
import com.winemall.starter.messaging.deadletter.DeadLetterView;
import com.winemall.starter.messaging.deadletter.Discard;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.json.JsonMapper;

/// The dead letters of all services, for administrators. It calls the services with the
/// administrator's own token.
@RestController
@RequestMapping("/api/dead-letters")
class DeadLettersController {

    private static final Logger log = LoggerFactory.getLogger(DeadLettersController.class);

    private static final Comparator<DeadLetterView> NEWEST_FIRST =
            Comparator.comparing(DeadLetterView::at)
                    .thenComparing(letter -> letter.id().toString())
                    .reversed();

    private final ServiceClientFactory clients;
    private final StaffInvolvement involvement;

    DeadLettersController(ServiceClientFactory clients, StaffInvolvement involvement) {
        this.clients = clients;
        this.involvement = involvement;
    }

    /// Lists the newest letters first. Services that do not respond are skipped, and the response
    /// names them in `unavailable`.
    ///
    /// @param topic the source topic to filter by
    /// @param status the status to filter by
    /// @param q a record key, message ID, message type, or part of the error or payload
    @Operation(
            summary = "List dead letters",
            description =
                    """
                    Returns dead letters from all services, newest first. Payloads are truncated to
                    8,000 characters. `unavailable` lists services that did not respond. Returns 503
                    if none responded.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    DeadLetterPage search(
            @Valid Paging paging,
            @RequestParam(required = false) @Nullable String topic,
            @RequestParam(required = false) @Nullable Status status,
            @RequestParam(required = false) @Nullable String q,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        List<DeadLetterView> letters = new ArrayList<>();
        List<String> unavailable = new ArrayList<>();
        long total = 0;
        for (var service : ShopService.values()) {
            var api = clients.withToken(DeadLetterApi.class, service, authorization);
            try {
                var pages = fetchPagesThrough(paging, page -> api.search(topic, status, q, page));
                pages.forEach(page -> letters.addAll(page.content()));
                total += pages.getFirst().page().totalElements();
            } catch (HttpClientErrorException e) {
                throw forwarded(e);
            } catch (RestClientException e) {
                logFailure(service, e);
                unavailable.add(service.id());
            }
        }
        if (unavailable.size() == ShopService.values().length) {
            throw unavailable();
        }
        var content =
                letters.stream()
                        .sorted(NEWEST_FIRST)
                        .skip(paging.offset())
                        .limit(paging.size())
                        .toList();
        return new DeadLetterPage(content, PageOf.of(content, paging, total).page(), unavailable);
    }

    /// All letters up to the end of the requested page may come from one service, so that many are
    /// fetched from each.
    private static List<PageOf<DeadLetterView>> fetchPagesThrough(
            Paging paging, Function<Paging, PageOf<DeadLetterView>> service) {
        long needed = paging.offset() + paging.size();
        int size = (int) Math.min(needed, Paging.SIZE_MAX);
        List<PageOf<DeadLetterView>> pages = new ArrayList<>();
        do {
            pages.add(service.apply(new Paging(pages.size(), size, null)));
        } while ((long) pages.size() * size
                < Math.min(pages.getFirst().page().totalElements(), needed));
        return pages;
    }

    /// @param id the dead letter ID
    @Operation(
            summary = "Redrive a dead letter",
            description =
                    """
                    Reprocesses the message. It becomes `REDRIVEN`, or stays `WAITING` with the new
                    `error` in `actions`. Retrying a successful redrive has no effect. Returns
                    `WRONG_STATUS` if it was discarded, and 503 if its service may be unavailable.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{id}/redrive")
    DeadLetterView redrive(
            @Parameter(schema = @Schema(type = "string")) @PathVariable UUID id,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        return decide(id, service -> service.redrive(id), authorization);
    }

    /// @param id the dead letter ID
    @Operation(
            summary = "Discard a dead letter",
            description =
                    """
                    This endpoint is idempotent. Returns `WRONG_STATUS` if the message was redriven,
                    and 503 if its service may be unavailable.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{id}/discard")
    DeadLetterView discard(
            @Parameter(schema = @Schema(type = "string")) @PathVariable UUID id,
            @Valid @RequestBody Discard body,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        return decide(id, service -> service.discard(id, body), authorization);
    }

    /// Tries each service, because the ID does not identify the dead letter's owner.
    private DeadLetterView decide(
            UUID id, Function<DeadLetterApi, DeadLetterView> decision, String authorization) {
        int withoutLetter = 0;
        for (var service : ShopService.values()) {
            try {
                var letters = clients.withToken(DeadLetterApi.class, service, authorization);
                involvement.reportAhead(subjectsOf(id, letters));
                return decision.apply(letters);
            } catch (HttpClientErrorException.NotFound _) {
                withoutLetter++;
            } catch (HttpClientErrorException e) {
                throw forwarded(e);
            } catch (RestClientException e) {
                logFailure(service, e);
            }
        }
        // A service that did not respond may have the letter.
        throw withoutLetter < ShopService.values().length
                ? unavailable()
                : new ProblemException(CommonProblem.NOT_FOUND, "There is no dead letter " + id);
    }

    /// The messages about an order or a customer have its ID as their key.
    private static List<UUID> subjectsOf(UUID id, DeadLetterApi letters) {
        return letters.search(null, null, id.toString(), new Paging(0, 20, null)).content().stream()
                .filter(it -> it.id().equals(id))
                .flatMap(it -> Stream.ofNullable(it.key()))
                .flatMap(it -> StaffInvolvement.subjectOf(it).stream())
                .toList();
    }

    /// Propagates a service's 4xx error to the client.
    private static ProblemException forwarded(HttpClientErrorException rejection) {
        var document = JsonMapper.shared().readTree(rejection.getResponseBodyAsByteArray());
        return new ProblemException(
                new Problem(
                        document.path("code").asString(""),
                        rejection.getStatusCode().value(),
                        document.path("title").asString("")),
                document.path("detail").asString(""),
                document.has("errors") ? Map.of("errors", document.get("errors")) : Map.of());
    }

    private static void logFailure(ShopService service, RestClientException e) {
        log.atWarn()
                .addKeyValue("target", service.id())
                .addKeyValue("reason", e.toString())
                .log("failed to fetch dead letters");
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE, "Not all services can be reached");
    }

    /// One page of dead letters from all services.
    ///
    /// @param content the dead letters on this page
    /// @param page the pagination details
    /// @param unavailable the services that did not respond
    record DeadLetterPage(
            List<DeadLetterView> content, PageOf.Page page, List<String> unavailable) {}
}

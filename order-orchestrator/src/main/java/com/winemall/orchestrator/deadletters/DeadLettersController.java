package com.winemall.orchestrator.deadletters;

import com.winemall.orchestrator.services.ServiceAddresses;
import com.winemall.starter.deadletter.DeadLetter;
import com.winemall.starter.deadletter.DeadLetterView;
import com.winemall.starter.deadletter.Discard;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriComponentsBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The dead letters of all services, for administrators.
@RestController
@RequestMapping("/api/dead-letters")
class DeadLettersController {

    private static final Comparator<JsonNode> NEWEST_FIRST =
            Comparator.comparing((JsonNode letter) -> Instant.parse(letter.path("at").asString()))
                    .thenComparing(letter -> letter.path("id").asString())
                    .reversed();

    private final ServiceAddresses settings;
    private final DeadLetterClient client;
    private final JsonMapper json;

    DeadLettersController(ServiceAddresses settings, DeadLetterClient client, JsonMapper json) {
        this.settings = settings;
        this.client = client;
        this.json = json;
    }

    /// Lists the newest letters first. Services that do not respond are skipped, and the response
    /// names them in `unavailable`.
    @Operation(summary = "Search the dead letters of all services")
    @GetMapping
    @Parameter(name = "topic", in = ParameterIn.QUERY, schema = @Schema(type = "string"))
    @Parameter(
            name = "status",
            in = ParameterIn.QUERY,
            schema = @Schema(implementation = DeadLetter.Status.class))
    @Parameter(name = "q", in = ParameterIn.QUERY, schema = @Schema(type = "string"))
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = DeadLetterPage.class)))
    ResponseEntity<?> search(
            @Valid Paging paging,
            HttpServletRequest request,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        // All letters up to the end of this page may come from one service, so each service is
        // asked for that many.
        long wanted = paging.offset() + paging.size();
        int chunk = (int) Math.min(wanted, Paging.SIZE_MAX);
        var query = Objects.toString(request.getQueryString(), "");
        List<JsonNode> letters = new ArrayList<>();
        List<String> unavailable = new ArrayList<>();
        long total = 0;
        for (var service : settings.services().entrySet()) {
            var first = client.get(service.getValue(), page(query, 0, chunk), authorization);
            if (first.isPresent() && first.get().getStatusCode().is4xxClientError()) {
                return forward(first.get(), request);
            }
            if (first.filter(DeadLettersController::isOk).isEmpty()) {
                unavailable.add(service.getKey());
                continue;
            }
            long ofService = addPage(first.get(), letters);
            total += ofService;
            for (int number = 1; (long) number * chunk < Math.min(ofService, wanted); number++) {
                var next =
                        client.get(service.getValue(), page(query, number, chunk), authorization)
                                .filter(DeadLettersController::isOk)
                                .orElseThrow(DeadLettersController::unavailable);
                addPage(next, letters);
            }
        }
        if (unavailable.size() == settings.services().size()) {
            throw unavailable();
        }
        var content =
                letters.stream()
                        .sorted(NEWEST_FIRST)
                        .skip(paging.offset())
                        .limit(paging.size())
                        .toList();
        var page = PageOf.of(content, paging, total).page();
        return ResponseEntity.ok(new DeadLetterPage(content, page, unavailable));
    }

    /// @return how many letters the service has in all
    private long addPage(ResponseEntity<String> response, List<JsonNode> letters) {
        var document = json.readTree(response.getBody());
        document.path("content").valueStream().forEach(letters::add);
        return document.path("page").path("totalElements").asLong();
    }

    @Operation(summary = "Handle a dead letter again")
    @PostMapping("/{id}/redrive")
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = DeadLetterView.class)))
    ResponseEntity<?> redrive(
            @PathVariable String id,
            HttpServletRequest request,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        return decide(id, "redrive", null, request, authorization);
    }

    /// @param body validated by the service that has the letter
    @Operation(summary = "Discard a dead letter")
    @PostMapping("/{id}/discard")
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = DeadLetterView.class)))
    ResponseEntity<?> discard(
            @PathVariable String id,
            @Schema(implementation = Discard.class) @RequestBody(required = false)
                    @Nullable String body,
            HttpServletRequest request,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        return decide(id, "discard", body, request, authorization);
    }

    /// Sends the decision to all services, because the id does not say which one has the letter.
    private ResponseEntity<?> decide(
            String id,
            String decision,
            @Nullable String body,
            HttpServletRequest request,
            String authorization) {
        var responses =
                settings.services().values().stream()
                        .map(service -> client.decide(service, id, decision, body, authorization))
                        .flatMap(Optional::stream)
                        .sorted(
                                Comparator.comparing(DeadLettersController::isNotFound)
                                        .thenComparing(it -> it.getStatusCode().is5xxServerError()))
                        .toList();
        // A service that did not respond may have the letter.
        if (responses.isEmpty()
                || (isNotFound(responses.getFirst())
                        && responses.size() < settings.services().size())) {
            throw unavailable();
        }
        return forward(responses.getFirst(), request);
    }

    /// Passes a service's response on to the client. A problem's `instance` is replaced by the path
    /// of this request.
    private ResponseEntity<?> forward(ResponseEntity<String> response, HttpServletRequest request) {
        var document = json.readTree(response.getBody());
        if (document instanceof ObjectNode problem && problem.has("instance")) {
            problem.put("instance", request.getRequestURI());
        }
        return ResponseEntity.status(response.getStatusCode())
                .contentType(
                        isOk(response)
                                ? MediaType.APPLICATION_JSON
                                : MediaType.APPLICATION_PROBLEM_JSON)
                .body(document);
    }

    /// The same query for another page.
    private static String page(String query, int number, int size) {
        return UriComponentsBuilder.newInstance()
                .query(query)
                .replaceQueryParam("page", number)
                .replaceQueryParam("size", size)
                .build()
                .toUriString();
    }

    private static boolean isOk(ResponseEntity<String> response) {
        return response.getStatusCode().is2xxSuccessful();
    }

    private static boolean isNotFound(ResponseEntity<String> response) {
        return response.getStatusCode().isSameCodeAs(HttpStatus.NOT_FOUND);
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE, "Not all services can be reached");
    }

    /// @param unavailable services whose letters are missing
    record DeadLetterPage(
            @ArraySchema(schema = @Schema(implementation = DeadLetterView.class))
                    List<JsonNode> content,
            PageOf.Page page,
            List<String> unavailable) {}
}

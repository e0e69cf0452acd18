package com.winemall.orchestrator.databases;

import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.monitoring.DataLossResolution;
import com.winemall.starter.monitoring.DatabaseApi;
import com.winemall.starter.monitoring.DatabaseState;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/// Reports data loss and clock skew across all databases, forwarding the administrator's token to
/// each service.
@RestController
@RequestMapping("/api/databases")
class DatabasesController {

    private static final Logger log = LoggerFactory.getLogger(DatabasesController.class);

    private final ServiceClientFactory clients;

    DatabasesController(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Operation(
            summary = "Retrieve database health",
            description =
                    """
                    Reports data loss and clock skew for each service. `dataLoss` is present if a
                    database lost changes between `lostAfter` and `noticedAt`, until an
                    administrator resolves it. After a loss of order, stock, coupon or saga data,
                    shipping, marking as ready, pick-up and tracking file rows fail with
                    `SHIPPING_STOPPED` until the next audit completes.

                    `differingClocks` lists `PostgreSQL` or `Redis` if its clock differs from the
                    service's by more than 2 seconds.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    Databases list(
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        Map<String, CompletableFuture<Optional<DatabaseState>>> responses = new TreeMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var service : ShopService.values()) {
                responses.put(
                        service.id(),
                        CompletableFuture.supplyAsync(
                                () -> stateOf(service, authorization), threads));
            }
        }
        List<DatabaseState> databases = new ArrayList<>();
        List<String> unavailable = new ArrayList<>();
        responses.forEach((name, response) ->
                response.join().ifPresentOrElse(databases::add, () -> unavailable.add(name)));
        return new Databases(databases, unavailable);
    }

    /// Marks a data loss as repaired. Sales resume once no data loss that suspends them is open.
    ///
    /// @param service the name of the service that owns the database
    /// @param id the data loss ID
    @Operation(
            summary = "Resolve a data loss",
            description =
                    """
                    Sales suspended by the data loss resume within 3 seconds. This endpoint is
                    idempotent. Returns 503 if the service does not respond.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/{service}/data-losses/{id}/resolution")
    DatabaseState resolve(
            @PathVariable String service,
            @PathVariable UUID id,
            @Valid @RequestBody DataLossResolution body,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        var target = ShopService.withId(service).orElse(null);
        if (target == null) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "There is no such service");
        }
        try {
            return clients.withToken(DatabaseApi.class, target, authorization).resolve(id, body);
        } catch (HttpClientErrorException.NotFound _) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND, service + " has no data loss " + id);
        } catch (HttpClientErrorException.BadRequest _) {
            throw ProblemException.invalid("reason", "cannot be stored");
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("target", service)
                    .addKeyValue("reason", e.toString())
                    .log("failed to resolve data loss");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE, service + " is not responding; try again");
        }
    }

    private Optional<DatabaseState> stateOf(ShopService service, String authorization) {
        try {
            return Optional.of(
                    clients.withToken(DatabaseApi.class, service, authorization).state());
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("target", service.id())
                    .addKeyValue("reason", e.toString())
                    .log("failed to fetch database status");
            return Optional.empty();
        }
    }

    /// The database health of all services.
    ///
    /// @param databases the database state of each service
    /// @param unavailable the services that did not respond
    record Databases(List<DatabaseState> databases, List<String> unavailable) {}
}

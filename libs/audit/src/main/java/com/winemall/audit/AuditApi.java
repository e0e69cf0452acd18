package com.winemall.audit;

import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;

/// The internal per-service API of the consistency audit. The gateway does not route to it.
@ReadTimeout(seconds = 45)
public interface AuditApi {

    int PAGE_SIZE_MAX = 5_000;

    /// Runs the service's [Invariant]s and [Comparison]s.
    ///
    /// @param since the start time of an incremental audit; absent for a full audit
    /// @param suspects the IDs to check even if they have not changed
    @GetExchange("/audit/checks")
    List<Check> checks(
            @RequestParam(required = false) @Nullable Instant since,
            @RequestParam(required = false) @Nullable IdList suspects);

    /// Returns the IDs of the service's [AuditChanges].
    @GetExchange("/audit/changes")
    Set<UUID> changes(@RequestParam Instant since);

    /// Returns a page of the [AuditFacts] or [ComputedFacts] with this name, as a JSON array that
    /// the caller reads straight into its own type.
    ///
    /// @param ids the IDs to filter by; none for all facts
    /// @param after the pagination cursor: the last ID of the previous page
    @GetExchange(url = "/audit/{name}", accept = MediaType.APPLICATION_JSON_VALUE)
    byte[] facts(
            @PathVariable String name,
            @RequestParam(required = false) @Nullable IdList ids,
            @RequestParam(defaultValue = "00000000-0000-0000-0000-000000000000") UUID after,
            @RequestParam(defaultValue = "5000") @Min(1) @Max(PAGE_SIZE_MAX) int limit);
}

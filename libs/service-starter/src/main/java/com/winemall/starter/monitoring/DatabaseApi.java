package com.winemall.starter.monitoring;

import jakarta.validation.Valid;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The internal per-service API behind `/api/databases`.

public interface DatabaseApi {

    @GetExchange("/database")
    DatabaseState state();

    /// Responds with 404 if the service has no such data loss.
    @PostExchange("/database/data-losses/{id}/resolution")
    DatabaseState resolve(@PathVariable UUID id, @Valid @RequestBody DataLossResolution body);
}

package com.winemall.starter.clients.api.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal user-service API with which staff look up users by ID or email address.
@ReadTimeout(seconds = 4)
public interface UserLookupApi {

    /// This is a POST, because lists of customers are too long for a query string. Unknown
    /// customers are omitted.
    @PostExchange("/api/users/lookups")
    List<Profile> lookUp(@Valid @RequestBody Lookup body);

    /// A bulk user lookup.
    ///
    /// @param emails the email addresses to look up
    /// @param ids the user IDs to look up
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Lookup(
            @Nullable @Size(max = 1_000) List<@NotNull String> emails,
            @Nullable @Size(max = 1_000) List<@NotNull UUID> ids) {}
}

package com.winemall.audit.repair;

import jakarta.validation.constraints.NotNull;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/// A service's part in resyncing a read model that has missed an event. The shop-wide audit finds
/// the [Gap] and previews the repair (ADR 18). A bean of this type is served under
/// `/repairs/read-models/{name}`.
///
/// @param action the action, which runs outside any transaction and must be idempotent because it
///   may be retried
public record Resync(String name, Consumer<Gap> action) {

    /// @param id the ID of the order, user, wine or sale
    /// @param missing the `items` of one service's `AuditFacts` that those of the other one lack
    /// @param sourceVersion the version in the service that has the items; 0 if its facts are
    ///   unversioned
    /// @param readModelVersion the version in the service that lacks them; 0 if its facts are
    ///   unversioned
    public record Gap(
            @NotNull UUID id,
            @NotNull Set<String> missing,
            long sourceVersion,
            long readModelVersion) {}
}

package com.winemall.audit;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Like [Invariant], for a rule that needs the service's own code.
@FunctionalInterface
public interface ComputedInvariant {

    /// @param ids the changed or suspect IDs ([AuditChanges]); null to check everything
    Check check(@Nullable Set<UUID> ids);
}

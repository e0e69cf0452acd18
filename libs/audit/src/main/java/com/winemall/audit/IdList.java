package com.winemall.audit;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import org.springframework.util.StringUtils;

/// A list of IDs as one comma-separated query parameter. A client would send a collection as
/// repeated parameters, and its metrics would get another `uri` label for each size of the
/// collection.
public final class IdList {

    private final Set<UUID> ids;

    public IdList(Collection<UUID> ids) {
        this.ids = Set.copyOf(ids);
    }

    /// Used by Spring to convert the parameter.
    public static IdList valueOf(String parameter) {
        return new IdList(
                StringUtils.commaDelimitedListToSet(parameter).stream()
                        .map(UUID::fromString)
                        .toList());
    }

    Set<UUID> ids() {
        return ids;
    }

    @Override
    public String toString() {
        return ids.stream().map(UUID::toString).collect(joining(","));
    }
}

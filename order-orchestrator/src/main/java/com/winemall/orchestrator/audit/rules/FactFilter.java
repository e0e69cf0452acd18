package com.winemall.orchestrator.audit.rules;

import com.winemall.audit.AuditApi;
import com.winemall.audit.IdList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The rows that the audit reads of the services' lists. The lists are ordered by id.
public sealed interface FactFilter {

    /// PostgreSQL compares UUIDs as unsigned numbers, Java as signed ones.
    Comparator<UUID> AS_POSTGRES =
            Comparator.<UUID>comparingLong(id -> id.getMostSignificantBits() + Long.MIN_VALUE)
                    .thenComparingLong(id -> id.getLeastSignificantBits() + Long.MIN_VALUE);

    /// The number of IDs that fit in one request URL.
    int IDS_MAX = 100;

    /// Returns the next rows after an id, or none at the end of the list.
    <T> List<T> page(UUID after, Rows<T> rows);

    static FactFilter of(Collection<UUID> ids) {
        var sorted = new TreeSet<>(AS_POSTGRES);
        sorted.addAll(ids);
        return new Some(sorted);
    }

    /// Requests the rows of one list.
    interface Rows<T> {

        /// @param ids the IDs to filter by; null for all rows
        List<T> read(@Nullable IdList ids, UUID after, int limit);
    }

    record All(int pageSize) implements FactFilter {

        @Override
        public <T> List<T> page(UUID after, Rows<T> rows) {
            return rows.read(null, after, pageSize);
        }
    }

    record Some(NavigableSet<UUID> ids) implements FactFilter {

        @Override
        public <T> List<T> page(UUID after, Rows<T> rows) {
            for (var next = idsAfter(after); !next.isEmpty(); next = idsAfter(next.getLast())) {
                var page = rows.read(new IdList(next), after, AuditApi.PAGE_SIZE_MAX);
                if (!page.isEmpty()) {
                    return page;
                }
            }
            return List.of();
        }

        private List<UUID> idsAfter(UUID id) {
            return ids.tailSet(id, false).stream().limit(IDS_MAX).toList();
        }
    }
}

package com.winemall.orchestrator.audit;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/// The rows that the audit reads of the services' lists. The lists are ordered by id.
sealed interface Selection {

    /// PostgreSQL compares UUIDs as unsigned numbers, Java as signed ones.
    Comparator<UUID> AS_POSTGRES =
            Comparator.<UUID>comparingLong(id -> id.getMostSignificantBits() + Long.MIN_VALUE)
                    .thenComparingLong(id -> id.getLeastSignificantBits() + Long.MIN_VALUE);

    /// So many ids fit into the address of one request.
    int IDS_MAX = 100;

    /// Returns the next rows after an id, or none at the end of the list.
    ///
    /// @param list makes one request with the given query string
    <T> List<T> page(UUID after, Function<String, List<T>> list);

    static Selection of(Collection<UUID> ids) {
        var sorted = new TreeSet<>(AS_POSTGRES);
        sorted.addAll(ids);
        return new Some(sorted);
    }

    /// The value of a query parameter with these ids.
    static String joined(Collection<UUID> ids) {
        return ids.stream().map(UUID::toString).collect(joining(","));
    }

    record All(int pageSize) implements Selection {

        @Override
        public <T> List<T> page(UUID after, Function<String, List<T>> list) {
            return list.apply("after=" + after + "&limit=" + pageSize);
        }
    }

    record Some(NavigableSet<UUID> ids) implements Selection {

        @Override
        public <T> List<T> page(UUID after, Function<String, List<T>> list) {
            for (var next = idsAfter(after); !next.isEmpty(); next = idsAfter(next.getLast())) {
                var rows = list.apply("ids=" + joined(next));
                if (!rows.isEmpty()) {
                    return rows;
                }
            }
            return List.of();
        }

        private List<UUID> idsAfter(UUID id) {
            return ids.tailSet(id, false).stream().limit(IDS_MAX).toList();
        }
    }
}

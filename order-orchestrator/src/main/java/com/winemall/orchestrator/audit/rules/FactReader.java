package com.winemall.orchestrator.audit.rules;

import com.winemall.audit.AuditApi;
import com.winemall.starter.clients.ServiceClientFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.web.client.RestClientException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Reads the lists of other services with the token of one audit.
public final class FactReader {

    public static final UUID BEFORE_ALL = new UUID(0, 0);

    private final ServiceClientFactory clients;
    private final Supplier<String> authorization;

    public FactReader(ServiceClientFactory clients, Supplier<String> authorization) {
        this.clients = clients;
        this.authorization = authorization;
    }

    /// Passes all selected rows to the action, page by page.
    ///
    /// @throws RestClientException see [#page]
    public <T> void forEachPage(
            FactList list,
            FactFilter filter,
            Class<T> type,
            Function<T, UUID> id,
            Consumer<List<T>> action) {
        List<T> rows = page(list, filter, BEFORE_ALL, type);
        while (!rows.isEmpty()) {
            action.accept(rows);
            rows = page(list, filter, id.apply(rows.getLast()), type);
        }
    }

    /// Returns all selected rows by their ids.
    ///
    /// @throws RestClientException see [#page]
    public <T> Map<UUID, T> byId(
            FactList list, FactFilter filter, Class<T> type, Function<T, UUID> id) {
        Map<UUID, T> all = new HashMap<>();
        forEachPage(list, filter, type, id, rows -> rows.forEach(it -> all.put(id.apply(it), it)));
        return all;
    }

    /// Returns at least the rows with these IDs. A URL takes few IDs, so many are first looked for
    /// in one page of the whole list, where they are mostly neighbours.
    ///
    /// @param ids in the order of the list, and no more than a page
    /// @throws RestClientException see [#page]
    public <T> Map<UUID, T> withIds(
            FactList list, List<UUID> ids, Class<T> type, Function<T, UUID> id) {
        Map<UUID, T> rows = new HashMap<>();
        if (ids.size() > FactFilter.IDS_MAX) {
            List<T> page = page(list, new FactFilter.All(ids.size()), ids.getFirst(), type);
            page.forEach(it -> rows.put(id.apply(it), it));
        }
        var others = ids.stream().filter(it -> !rows.containsKey(it)).toList();
        rows.putAll(byId(list, FactFilter.of(others), type, id));
        return rows;
    }

    /// Returns the next selected rows after an id, or none at the end of the list.
    ///
    /// @throws RestClientException if the service does not respond, or its rows are not of this
    ///   type
    <T> List<T> page(FactList list, FactFilter filter, UUID after, Class<? extends T> type) {
        var api = clients.withToken(AuditApi.class, list.service(), authorization.get());
        var reader = JsonMapper.shared().readerForListOf(type);
        try {
            return filter.page(
                    after,
                    (ids, start, limit) ->
                            reader.<List<T>>readValue(api.facts(list.name(), ids, start, limit)));
        } catch (JacksonException e) {
            throw new RestClientException("the rows of " + list + " cannot be read", e);
        }
    }
}

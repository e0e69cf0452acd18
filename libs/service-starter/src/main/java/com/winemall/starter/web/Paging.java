package com.winemall.starter.web;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The pagination parameters: `?page=0&size=20` (offset) or `?after=…&size=20` (keyset). Unlike
/// offset pagination, keyset pagination neither repeats nor skips rows when new ones are inserted.
///
/// @param page the zero-based page number, counted from `after` if given; defaults to 0
/// @param size the page size, at most 100; defaults to 20
/// @param after the pagination cursor: the ID of the item after which the page starts
/// @param exactTotal whether to count all items; defaults to true. If false, a long list may stop
///   counting 1,000 items after the start of the page, which is much faster.
public record Paging(
        @Min(0) @Max(100_000) Integer page,
        @Min(1) @Max(Paging.SIZE_MAX) Integer size,
        @Nullable UUID after,
        Boolean exactTotal) {

    public static final int SIZE_MAX = 100;
    private static final int SIZE_DEFAULT = 20;
    private static final int COUNTED_AHEAD = 1_000;

    public Paging(@Nullable Integer page, @Nullable Integer size, @Nullable UUID after) {
        this(page, size, after, true);
    }

    public Paging(
            @Nullable Integer page,
            @Nullable Integer size,
            @Nullable UUID after,
            @Nullable Boolean exactTotal) {
        this.page = page == null ? Integer.valueOf(0) : page;
        this.size = size == null ? Integer.valueOf(SIZE_DEFAULT) : size;
        this.after = after;
        this.exactTotal = !Boolean.FALSE.equals(exactTotal);
    }

    public long offset() {
        return (long) page * size;
    }

    /// Returns the number of items at which counting may stop (ADR 36). It moves with the page, so
    /// every page stays reachable. [PageOf] marks a total that equals it as a lower bound.
    public long countLimit() {
        return exactTotal ? Long.MAX_VALUE : offset() + COUNTED_AHEAD;
    }

    /// Returns a query that counts rows up to [#countLimit].
    ///
    /// @param rows SQL such as `from email where status = :status`. End it with the list's `order
    ///   by` to make PostgreSQL count along the list's index instead of scanning the table.
    public String countQuery(String rows) {
        return "select count(*) from (select " + rows + " limit " + countLimit() + ") as counted";
    }

    /// Rejects the parameter `after`, for lists that support only `page`.
    public void rejectAfter() {
        if (after != null) {
            throw ProblemException.invalid("after", "is not known to this list: use page");
        }
    }

    /// The response if `after` is not the ID of a row in the list.
    public static ProblemException unknownAfter() {
        return ProblemException.invalid("after", "must be the id of a row in this list");
    }
}

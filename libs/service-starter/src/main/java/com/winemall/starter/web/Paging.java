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
public record Paging(
        @Min(0) @Max(100_000) Integer page,
        @Min(1) @Max(Paging.SIZE_MAX) Integer size,
        @Nullable UUID after) {

    public static final int SIZE_MAX = 100;
    private static final int SIZE_DEFAULT = 20;

    public Paging(@Nullable Integer page, @Nullable Integer size, @Nullable UUID after) {
        this.page = page == null ? Integer.valueOf(0) : page;
        this.size = size == null ? Integer.valueOf(SIZE_DEFAULT) : size;
        this.after = after;
    }

    public long offset() {
        return (long) page * size;
    }

    /// Rejects the parameter `after`, for lists that support only `page`.
    public void refuseAfter() {
        if (after != null) {
            throw ProblemException.invalid("after", "is not known to this list: use page");
        }
    }

    /// The response if `after` is not the ID of a row in the list.
    public static ProblemException unknownAfter() {
        return ProblemException.invalid("after", "must be the id of a row in this list");
    }
}

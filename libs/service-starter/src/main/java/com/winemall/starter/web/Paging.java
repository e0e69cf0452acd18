package com.winemall.starter.web;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The requested page of a list: `?page=0&size=20`, or `?after=…&size=20`. With `page`, new rows
/// move the others to later pages. With `after`, the next page neither repeats nor skips a row.
///
/// @param page from 0; counts from `after` if that is given
/// @param size at most 100
/// @param after id of a row in the list; the content starts with the next row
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

    /// Refuses the parameter `after`, for lists that support only `page`.
    public void refuseAfter() {
        if (after != null) {
            throw ProblemException.invalid("after", "is not known to this list: use page");
        }
    }

    /// The answer if `after` is not the id of a row in the list.
    public static ProblemException unknownAfter() {
        return ProblemException.invalid("after", "must be the id of a row in this list");
    }
}

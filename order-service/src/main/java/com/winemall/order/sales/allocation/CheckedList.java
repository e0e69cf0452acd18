package com.winemall.order.sales.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.EmailSyntax;
import com.winemall.order.sales.core.rules.NewAllocationList;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.shop.UserClient.User;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The validation result for an allocation list.
///
/// @param rows the rows, each with its customer or error
record CheckedList(List<CheckedRow> rows) {

    /// The list is limited, because each change that staff make to an allocation reads all of it.
    static final int ROWS_MAX = 5_000;

    /// @param lookUp the user lookup by email address
    static CheckedList of(List<ListFile.Row> rows, Function<Set<String>, List<User>> lookUp) {
        if (rows.size() > ROWS_MAX) {
            throw ProblemException.invalid("body", "must have at most " + ROWS_MAX + " rows");
        }
        var addresses =
                rows.stream()
                        .map(ListFile.Row::email)
                        .flatMap(email -> EmailSyntax.normalize(email).stream())
                        .collect(Collectors.toSet());
        Map<String, User> users = new HashMap<>();
        lookUp.apply(addresses).forEach(user -> users.put(EmailSyntax.keyOf(user.email()), user));

        Set<String> seen = new HashSet<>();
        List<CheckedRow> checked = new ArrayList<>();
        for (var row : rows) {
            var user = users.get(EmailSyntax.keyOf(row.email()));
            checked.add(
                    new CheckedRow(
                            row.number(),
                            row.email(),
                            row.quantities().isEmpty() ? null : row.quantities().getFirst(),
                            row.quantities().isEmpty() ? null : row.quantities(),
                            user == null ? null : user.id(),
                            user == null ? null : user.name(),
                            error(row, user, seen.add(EmailSyntax.keyOf(row.email())))));
        }
        return new CheckedList(checked);
    }

    private static @Nullable RowError error(ListFile.Row row, @Nullable User user, boolean isNew) {
        if (!EmailSyntax.isValid(row.email())) {
            return RowError.NO_ADDRESS;
        }
        if (user == null) {
            return RowError.NO_USER;
        }
        if (!user.belongsToAddress()) {
            return RowError.NOT_CONFIRMED;
        }
        if (!isNew) {
            return RowError.REPEATED;
        }
        var units = row.quantities();
        return units.isEmpty()
                        || units.stream().anyMatch(it -> it < 0 || it > SalePlan.PER_CUSTOMER_MAX)
                ? RowError.NO_QUANTITY
                : null;
    }

    /// @throws ProblemException with all invalid rows
    NewAllocationList toList() {
        List<InvalidRow> errors = new ArrayList<>();
        SequencedMap<CustomerId, List<Integer>> quantities = new LinkedHashMap<>();
        for (var row : rows) {
            var error = row.error();
            if (error == null) {
                quantities.put(
                        Objects.requireNonNull(row.customerId()),
                        Objects.requireNonNull(row.quantities()));
            } else {
                errors.add(new InvalidRow(row.row(), error.field, error.message));
            }
        }
        if (!errors.isEmpty()) {
            throw invalid(errors);
        }
        return new NewAllocationList(quantities);
    }

    /// @param index the index in [#rows]
    ProblemException lessThanTaken(int index, int item, int taken) {
        var message = "must be at least " + taken + ", which the customer has taken";
        return invalid(
                List.of(
                        new InvalidRow(
                                rows.get(index).row(),
                                ListFile.numbered("quantity", item),
                                message)));
    }

    private static ProblemException invalid(List<InvalidRow> errors) {
        return new ProblemException(
                CommonProblem.INVALID_REQUEST,
                "Nothing has changed. Correct the rows listed in errors",
                Map.of("errors", errors));
    }

    /// A validated row of an allocation list.
    ///
    /// @param row the row number, starting at 1
    /// @param email the customer's email address
    /// @param quantity the units of the first wine
    /// @param quantities the units of each wine, in sale item order
    /// @param customerId the matched customer's ID
    /// @param name the matched customer's name
    /// @param error the validation error; absent if the row is valid
    record CheckedRow(
            int row,
            String email,
            @Nullable Integer quantity,
            @Nullable List<Integer> quantities,
            @Nullable CustomerId customerId,
            @Nullable String name,
            @Nullable RowError error) {}

    enum RowError {
        NO_ADDRESS("email", "must be an email address"),
        NO_USER("email", "must be the address of a user"),
        NOT_CONFIRMED("email", "must have been confirmed by the user"),
        REPEATED("email", "must not be in an earlier row"),
        NO_QUANTITY("quantity", "must be one whole number from 0 to 999 for each wine");

        final String field;
        final String message;

        RowError(String field, String message) {
            this.field = field;
            this.message = message;
        }
    }

    private record InvalidRow(int row, String field, String message) {}
}

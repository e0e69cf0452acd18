package com.winemall.coupon.campaign;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates the terms of a campaign or discount code where they involve several fields, or the
/// time. Each method throws a [ProblemException] with all invalid fields.
final class TermsValidator {

    private static final Duration AHEAD_MAX = Duration.ofDays(36_600);
    private static final int TYPES_MAX = 20;
    private static final int WINES_MAX = 1_000;

    /// Only the format can be checked, because product-service owns the list of types.
    private static final Pattern TYPE = Pattern.compile("[A-Z_]{1,32}");

    private TermsValidator() {}

    static void validate(
            Discount discount,
            @Nullable Instant validFrom,
            @Nullable Instant validUntil,
            Instant now) {
        reject(Stream.of(discountProblems(discount), dateProblems(validFrom, validUntil, now)));
    }

    static void validate(CreateDiscountCode code, Instant now) {
        reject(
                Stream.of(
                        discountProblems(code.discount()),
                        wineProblems(Objects.requireNonNullElse(code.wines(), WineSelection.ALL)),
                        dateProblems(code.validFrom(), code.validUntil(), now)));
    }

    static void validate(DiscountCodeLimits limits, Instant now) {
        reject(Stream.of(dateProblems(limits.validFrom(), limits.validUntil(), now)));
    }

    private static List<InvalidField> discountProblems(Discount discount) {
        return discount.type() == Discount.Kind.PERCENT && discount.value() > 100
                ? List.of(new InvalidField("discount.value", "must be 1 to 100 percent"))
                : List.of();
    }

    private static List<InvalidField> wineProblems(WineSelection wines) {
        List<InvalidField> problems = new ArrayList<>();
        var types = wines.types();
        if (types.size() > TYPES_MAX || !types.stream().allMatch(TYPE.asMatchPredicate())) {
            problems.add(
                    new InvalidField(
                            "wines.types",
                            "must be up to " + TYPES_MAX + " wine types, such as RED"));
        }
        var ids = wines.productIds();
        // Jackson reads an empty string as an ID without a value.
        if (ids.size() > WINES_MAX
                || ids.stream().map(ProductId::value).anyMatch(Objects::isNull)) {
            problems.add(
                    new InvalidField(
                            "wines.productIds", "must be up to " + WINES_MAX + " wine IDs"));
        }
        return problems;
    }

    private static List<InvalidField> dateProblems(
            @Nullable Instant validFrom, @Nullable Instant validUntil, Instant now) {
        List<InvalidField> problems = new ArrayList<>();
        var latest = now.plus(AHEAD_MAX);
        var end = Objects.requireNonNullElse(validUntil, latest);
        if (!end.isAfter(now)) {
            problems.add(new InvalidField("validUntil", "must be in the future"));
        }
        if (end.isAfter(latest)) {
            problems.add(
                    new InvalidField(
                            "validUntil", "must be within " + AHEAD_MAX.toDays() + " days"));
        }
        if (validFrom != null && !validFrom.isBefore(end)) {
            problems.add(new InvalidField("validFrom", "must be before validUntil"));
        }
        if (validFrom != null && validFrom.isBefore(Instant.EPOCH)) {
            problems.add(new InvalidField("validFrom", "must not be before 1970"));
        }
        return problems;
    }

    private static void reject(Stream<List<InvalidField>> checks) {
        var problems = checks.flatMap(List::stream).toList();
        if (!problems.isEmpty()) {
            throw ProblemException.invalid(problems);
        }
    }
}

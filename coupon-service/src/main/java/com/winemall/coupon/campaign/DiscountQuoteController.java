package com.winemall.coupon.campaign;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.coupon.code.CodeAttemptLimiter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Lets the checkout show a discount before the order, or even the account, exists.
@Tag(name = "DiscountCode")
@RestController
class DiscountQuoteController {

    private final DiscountCodeRepository codes;
    private final CodeAttemptLimiter attempts;
    private final Clock clock;

    DiscountQuoteController(
            DiscountCodeRepository codes, CodeAttemptLimiter attempts, Clock clock) {
        this.codes = codes;
        this.attempts = attempts;
        this.clock = clock;
    }

    /// Uses POST to keep the code out of proxy logs.
    @Operation(
            summary = "Create a discount quote",
            description =
                    """
                    Returns the terms of a usable discount code, without reserving a use. A code
                    with a limit per customer returns `EMAIL_NOT_CONFIRMED` unless the caller has a
                    confirmed email address.

                    Returns 429, even for a valid code, after 10 unknown codes per account
                    (including those in orders) or 100 per IP address within 10 minutes.
                    """)
    @PermitAll
    @ProblemCodes({
        "403 EMAIL_NOT_CONFIRMED",
        "404 DISCOUNT_CODE_NOT_FOUND",
        "409 DISCOUNT_CODE_ALREADY_USED",
        "409 DISCOUNT_CODE_EXPIRED",
        "409 DISCOUNT_CODE_NOT_YET_VALID",
        "409 DISCOUNT_CODE_USED_UP"
    })
    @SafeToRepeat
    @PostMapping("/api/discount-codes/quotes")
    DiscountQuote quote(
            @Nullable Caller caller,
            @Valid @RequestBody DiscountQuery body,
            HttpServletRequest request) {
        var customer = caller == null ? null : caller.id();
        var mailboxHash = caller == null ? null : caller.confirmedMailboxHash();
        Map<CustomerId, String> mailboxHashes =
                customer == null || mailboxHash == null ? Map.of() : Map.of(customer, mailboxHash);
        var usage =
                attempts.attempt(
                                customer,
                                ClientNetwork.of(request),
                                () -> codes.find(new PromoCode(body.code()), mailboxHashes))
                        .orElseThrow(() ->
                                new ProblemException(
                                        CouponApiProblem.DISCOUNT_CODE_NOT_FOUND,
                                        "Check the code for typos"));
        var problem = problem(usage, mailboxHash);
        if (problem != null) {
            throw new ProblemException(problem, "Order without the code, or with another one");
        }
        if (usage.needsConfirmation(mailboxHash)) {
            throw new ProblemException(
                    CommonProblem.EMAIL_NOT_CONFIRMED,
                    "This code has a limit per customer. Confirm your email address, or log in");
        }
        var terms = usage.code().terms();
        var eligible = usage.code().eligibleLines();
        return new DiscountQuote(
                usage.code().code(),
                terms.discount(),
                eligible.wines(),
                eligible.fullPriceOnly() ? Boolean.TRUE : null,
                terms.minimumSubtotal(),
                terms.discount().on(eligible));
    }

    private @Nullable Problem problem(DiscountCodeUsage usage, @Nullable String mailboxHash) {
        var now = clock.instant();
        var validity = usage.code().terms().validity();
        if (validity.isOverAt(now)) {
            return CouponApiProblem.DISCOUNT_CODE_EXPIRED;
        }
        if (!validity.hasStartedAt(now)) {
            return CouponApiProblem.DISCOUNT_CODE_NOT_YET_VALID;
        }
        if (usage.isUsedUpBy(mailboxHash)) {
            return CouponApiProblem.DISCOUNT_CODE_ALREADY_USED;
        }
        return usage.isUsedUp() ? CouponApiProblem.DISCOUNT_CODE_USED_UP : null;
    }

    /// A request for a discount quote.
    ///
    /// @param code the discount code; case and surrounding whitespace are ignored
    record DiscountQuery(@NotNull @Size(max = 64) String code) {}

    /// The terms of a discount code that can be used now.
    ///
    /// @param code the code to send as an order's `promoCode`
    /// @param discount the discount on an order's eligible lines, after automatic discounts; a
    ///   percentage is rounded down
    /// @param wines the wines to which the code applies; absent for all
    /// @param fullPriceOnly true if the code excludes wines that are reduced, discounted
    ///   automatically or in a mixed case; otherwise absent
    /// @param minimumSubtotal the minimum order subtotal at list prices, in minor units of the
    ///   shop's currency
    /// @param terms what a price quote needs to know about the code
    record DiscountQuote(
            String code,
            Discount discount,
            @Nullable WineSelection wines,
            @Nullable Boolean fullPriceOnly,
            long minimumSubtotal,
            PromoCodeTerms terms) {}
}

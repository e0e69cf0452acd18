package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.time.Clock;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/discount-codes")
class DiscountCodeController {

    private static final Logger log = LoggerFactory.getLogger(DiscountCodeController.class);

    private final DiscountCodeRepository codes;
    private final IdempotencyService idempotency;
    private final IdGenerator ids;
    private final Clock clock;

    DiscountCodeController(
            DiscountCodeRepository codes,
            IdempotencyService idempotency,
            IdGenerator ids,
            Clock clock) {
        this.codes = codes;
        this.idempotency = idempotency;
        this.ids = ids;
        this.clock = clock;
    }

    @Operation(
            summary = "Create a discount code",
            description =
                    """
                    Any customer can send the code as an order's `promoCode`. Its discount and wines
                    cannot be changed later.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 DISCOUNT_CODE_EXISTS")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = DiscountCodeView.class)))
    ResponseEntity<?> create(
            @Valid @RequestBody CreateDiscountCode body,
            Caller caller,
            HttpServletRequest request) {
        return idempotency.once(caller, request, body, () -> created(body, caller));
    }

    private ResponseEntity<DiscountCodeView> created(CreateDiscountCode body, Caller caller) {
        var now = clock.instant();
        TermsValidator.validate(body, now);
        var code =
                codes.add(new CampaignId(ids.next()), body, now)
                        .orElseThrow(() ->
                                new ProblemException(
                                        CouponApiProblem.DISCOUNT_CODE_EXISTS,
                                        "Choose another code, or close the existing one"));
        log.atInfo()
                .addKeyValue("campaignId", code.id())
                .addKeyValue("by", caller.id())
                .log("discount code created");
        return ResponseEntity.status(HttpStatus.CREATED).body(code);
    }

    @Operation(
            summary = "List discount codes",
            description = "Returns the newest first, including closed and expired codes.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<DiscountCodeView> list(@Valid Paging paging) {
        return codes.page(paging);
    }

    /// @param id the discount code ID
    @Operation(
            summary = "Update a discount code's limits",
            description =
                    """
                    Replaces the dates and limits, so an absent field removes its limit. Existing
                    orders keep their terms and count towards the new limits. A limit that they
                    already reach or exceed rejects further uses. Orders placed without a confirmed
                    email address count only towards `usesMax`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 DISCOUNT_CODE_NOT_FOUND", "409 DISCOUNT_CODE_CLOSED"})
    @PutMapping("/{id}/limits")
    DiscountCodeView updateLimits(
            @PathVariable UUID id, @Valid @RequestBody DiscountCodeLimits body, Caller caller) {
        TermsValidator.validate(body, clock.instant());
        var code = codes.updateLimits(new CampaignId(id), body).orElseThrow(() -> notFound(id));
        if (code.closedAt() != null) {
            throw new ProblemException(
                    CouponApiProblem.DISCOUNT_CODE_CLOSED, "Create a new code instead");
        }
        log.atInfo()
                .addKeyValue("campaignId", id)
                .addKeyValue("by", caller.id())
                .log("discount code limits updated");
        return code;
    }

    /// @param id the discount code ID
    @Operation(
            summary = "Close a discount code",
            description = "Rejects further uses. Orders that use the code keep their discount.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 DISCOUNT_CODE_NOT_FOUND")
    @PostMapping("/{id}/close")
    DiscountCodeView close(@PathVariable UUID id, Caller caller) {
        var code = codes.close(new CampaignId(id), clock.instant()).orElseThrow(() -> notFound(id));
        log.atInfo()
                .addKeyValue("campaignId", id)
                .addKeyValue("by", caller.id())
                .log("discount code closed");
        return code;
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(
                CouponApiProblem.DISCOUNT_CODE_NOT_FOUND, "No discount code has the ID " + id);
    }
}

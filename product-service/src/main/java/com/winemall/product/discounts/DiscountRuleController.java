package com.winemall.product.discounts;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductQueryRepository;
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
import java.util.Set;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/discount-rules")
class DiscountRuleController {

    private final DiscountRuleRepository rules;
    private final DiscountRuleCache cache;
    private final ProductQueryRepository products;
    private final IdempotencyService idempotency;
    private final IdGenerator ids;
    private final Clock clock;

    DiscountRuleController(
            DiscountRuleRepository rules,
            DiscountRuleCache cache,
            ProductQueryRepository products,
            IdempotencyService idempotency,
            IdGenerator ids,
            Clock clock) {
        this.rules = rules;
        this.cache = cache;
        this.products = products;
        this.idempotency = idempotency;
        this.ids = ids;
        this.clock = clock;
    }

    @Operation(
            summary = "List discount rules",
            description = "Returns all rules, including those that have ended, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<DiscountRuleView> list(@Valid Paging paging) {
        paging.rejectAfter();
        return rules.page(paging);
    }

    @Operation(
            summary = "Create a discount rule",
            description =
                    """
                    Creates an automatic discount, such as 10 % off any twelve bottles, or a members'
                    price with a `groupId` and a minimum of 1.

                    - A rule for all customers needs a minimum of 2. To reduce single bottles,
                      change their price, which is then compared with the lowest recent one.
                    - Each order line gets only its best rule. A promo code applies to the remainder.
                    - Reduced wines count towards the minimum, but get no discount.
                    - Flash sales, agreed prices, backorders and mixed cases neither count nor get a
                      discount.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = DiscountRuleView.class)))
    ResponseEntity<?> add(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewDiscountRule body) {
        var response = idempotency.once(caller, request, body, () -> add(body));
        cache.invalidate();
        return response;
    }

    private ResponseEntity<DiscountRuleView> add(NewDiscountRule body) {
        validate(body, Set.of());
        var rule = body.withId(ids.next());
        rules.add(rule, clock.instant());
        return ResponseEntity.status(HttpStatus.CREATED).body(rule);
    }

    /// @param id the discount rule ID
    @Operation(
            summary = "Update a discount rule",
            description = "Replaces the rule. Existing orders keep their prices.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 DISCOUNT_RULE_NOT_FOUND")
    @PutMapping("/{id}")
    DiscountRuleView replace(@PathVariable UUID id, @Valid @RequestBody NewDiscountRule body) {
        var before = rules.find(id).orElseThrow(() -> notFound(id));
        validate(body, Set.copyOf(before.wines().productIds()));
        var rule = body.withId(id);
        if (!rules.replace(rule)) {
            throw notFound(id);
        }
        cache.invalidate();
        return rule;
    }

    /// @param id the discount rule ID
    @Operation(
            summary = "Delete a discount rule",
            description = "Existing orders keep their prices.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 DISCOUNT_RULE_NOT_FOUND")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id) {
        if (!rules.delete(id)) {
            throw notFound(id);
        }
        cache.invalidate();
    }

    private void validate(NewDiscountRule body, Set<ProductId> kept) {
        var named =
                ProductsById.load(products, body.wines().productIds().stream(), clock.instant());
        var violations = body.violations(named, kept);
        if (!violations.isEmpty()) {
            throw ProblemException.invalid(violations);
        }
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(
                ProductProblem.DISCOUNT_RULE_NOT_FOUND,
                "There is no discount rule with the id " + id);
    }
}

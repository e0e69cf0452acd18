package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.Language;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Languages;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The history of an order, for its customer.
@RestController
class TimelineController {

    private final SagaFinder sagas;
    private final SagaQueryRepository queries;
    private final CurrentSettings settings;

    TimelineController(SagaFinder sagas, SagaQueryRepository queries, CurrentSettings settings) {
        this.sagas = sagas;
        this.queries = queries;
        this.settings = settings;
    }

    /// @param id the order ID
    /// @param language the language of `detail`, if the shop offers it; falls back to the user's
    ///   language or `Accept-Language`
    @Operation(
            summary = "Retrieve an order's timeline",
            description =
                    """
                    Customers can access only their own orders. Each entry has a `code` and a `data`
                    snapshot, such as `{"amount": 55000}` for `PAYMENT_CAPTURED`. Amounts are in
                    minor units; retrieve the order for the amount currently due. `detail` is a
                    localised description of the entry.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/timeline")
    List<TimelineEntry> find(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable String language) {
        var orderId = new OrderId(id);
        var shop = settings.get();
        var texts =
                new TimelineTexts(
                        Languages.preferred(language, shop.offeredLanguages())
                                .orElseGet(() -> languageOfReader(token, request, shop)),
                        shop.zone(),
                        shop.currency());
        return sagas.find(orderId)
                .filter(entry ->
                        caller.isStaff() || entry.saga().order().customerId().equals(caller.id()))
                .map(_ -> timeline(orderId, texts))
                .orElseThrow(() ->
                        new ProblemException(
                                SagaProblem.ORDER_NOT_FOUND, "You have no order " + id + "."));
    }

    /// Reads the log before the saga, so that the saga is at least as new as the last log entry.
    private List<TimelineEntry> timeline(OrderId orderId, TimelineTexts texts) {
        var log = queries.log(orderId);
        return Timeline.of(queries.find(orderId).orElseThrow().saga(), log, texts);
    }

    /// The user's own language, else the language of the browser, else that of the shop.
    private static Language languageOfReader(
            Jwt token, HttpServletRequest request, ShopSettings shop) {
        var userLocale = token.getClaimAsString("locale");
        var requested =
                userLocale == null ? request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) : userLocale;
        return Languages.preferred(requested, shop.offeredLanguages()).orElseGet(shop::language);
    }
}

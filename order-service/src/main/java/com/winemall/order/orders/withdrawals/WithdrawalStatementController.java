package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Languages;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class WithdrawalStatementController {

    private static final Logger log = LoggerFactory.getLogger(WithdrawalStatementController.class);

    private final WithdrawalStatementHandler handler;
    private final WithdrawalStatementRepository statements;
    private final OrderListRepository orderLists;
    private final CurrentSettings settings;

    WithdrawalStatementController(
            WithdrawalStatementHandler handler,
            WithdrawalStatementRepository statements,
            OrderListRepository orderLists,
            CurrentSettings settings) {
        this.handler = handler;
        this.statements = statements;
        this.orderLists = orderLists;
        this.settings = settings;
    }

    @Operation(
            summary = "Submit a withdrawal statement",
            description =
                    """
                    Records a withdrawal from a whole order without a login, and acknowledges it by
                    email. If the number and the address match a paid order, its returns start.
                    Staff review all other statements. The response is the same in both cases.

                    A statement that repeats an open or accepted one is merged into it.
                    """)
    @PermitAll
    @PostMapping("/api/withdrawal-statements")
    @ResponseStatus(HttpStatus.ACCEPTED)
    StatementReceipt submit(@Valid @RequestBody NewStatement body, HttpServletRequest request) {
        var shop = settings.get();
        var language =
                body.locale() == null
                        ? shop.language()
                        : shop.languageFor(Languages.closestTo(body.locale()));
        var statement =
                handler.receive(
                        body.name().strip(),
                        body.orderNumber().strip(),
                        body.email(),
                        language.code(),
                        ClientNetwork.of(request));
        log.atInfo()
                .addKeyValue("statementId", statement.id())
                .log("withdrawal statement received");
        return new StatementReceipt(statement.receivedAt());
    }

    @Operation(
            summary = "List open withdrawal statements",
            description =
                    """
                    Lists the statements that await a decision by staff, oldest first. Those with
                    `bulk` come last.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/withdrawal-statements")
    PageOf<WithdrawalStatement> list(@Valid Paging paging) {
        return PageOf.of(
                statements.pageOfOpen(paging), paging, statements.countOpen(paging.countLimit()));
    }

    /// @param id the statement ID
    @Operation(
            summary = "Accept a withdrawal statement",
            description =
                    """
                    Starts returns for all that is left of a paid order, dated at the statement's
                    `receivedAt`. The order's customer gets a confirmation.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"403 OWN_ORDER", "404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/withdrawal-statements/{id}/acceptance")
    WithdrawalStatement accept(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody StatementAcceptance body) {
        return logged(handler.accept(id, orderNamed(body.orderNumber())), caller);
    }

    /// @param id the statement ID
    @Operation(
            summary = "Close a withdrawal statement",
            description =
                    """
                    Marks a statement as settled in another way, for example by cancelling an unpaid
                    order. It changes no order and sends no email.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"404 NOT_FOUND", "409 NOT_WITHDRAWABLE"})
    @PostMapping("/api/withdrawal-statements/{id}/closure")
    WithdrawalStatement close(Caller caller, @PathVariable UUID id) {
        return logged(handler.close(id), caller);
    }

    private OrderId orderNamed(String text) {
        var name = text.replaceAll("\\s", "").toLowerCase(Locale.ROOT);
        var found = orderLists.findIdsByIdOrNumber(Set.of(name)).getOrDefault(name, List.of());
        if (found.size() != 1) {
            throw ProblemException.invalid(
                    "orderNumber", "must be the number or the ID of exactly one order");
        }
        return found.getFirst();
    }

    private static WithdrawalStatement logged(WithdrawalStatement settled, Caller caller) {
        log.atInfo()
                .addKeyValue("statementId", settled.id())
                .addKeyValue("callerId", caller.id())
                .addKeyValue("status", settled.status())
                .log("withdrawal statement settled");
        return settled;
    }

    /// A consumer's statement of withdrawal.
    ///
    /// @param name the consumer's name
    /// @param orderNumber the order number, or other details that identify the order
    /// @param email the address for the acknowledgement
    /// @param locale the language tag for the acknowledgement; defaults to the shop's main language
    record NewStatement(
            @NotBlank @Size(max = 100) String name,
            @NotBlank @Size(max = 60) String orderNumber,
            @NotNull @ValidEmailAddress String email,
            @Nullable @Size(max = 35) String locale)
            implements StrictBody {}

    /// The receipt for a withdrawal statement.
    ///
    /// @param receivedAt when the statement was received
    record StatementReceipt(Instant receivedAt) {}

    /// A request to accept a withdrawal statement.
    ///
    /// @param orderNumber the number or the ID of the order
    record StatementAcceptance(@NotBlank @Size(max = 60) String orderNumber)
            implements StrictBody {}
}

package com.winemall.notification.bounce;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.NotificationProblem;
import com.winemall.notification.mail.MailId;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets administrators list and lift the suppressions of addresses. `MailClaims` reads the same
/// table to decide whether a mail may be sent.
@RestController
@RequestMapping("/api/notifications/suppressions")
class SuppressionController {

    private static final Logger log = LoggerFactory.getLogger(SuppressionController.class);

    private static final String SELECT =
            """
            select id, address, cause, detail, mail_id as notification_id, since, lifted_at, lifted_by, lifted_reason
            from mail_suppression
            """;

    private static final String FILTER =
            """
            where (:address::text is null or address = lower(:address))
              and (:inForce::boolean is null or (lifted_at is null) = :inForce)
            """;

    private final JdbcClient jdbc;
    private final Clock clock;

    SuppressionController(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// The newest first.
    ///
    /// @param address the email address to filter by
    /// @param inForce true for active suppressions only, false for lifted ones only
    @Operation(
            summary = "List email suppressions",
            description =
                    """
                    Returns addresses suppressed after a `BOUNCE` or `COMPLAINT`, newest first.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping
    PageOf<Suppression> list(
            @RequestParam(required = false) @Nullable String address,
            @RequestParam(required = false) @Nullable Boolean inForce,
            @Valid Paging paging) {
        var content =
                jdbc.sql(
                                SELECT
                                        + FILTER
                                        + """
                                        and (:after::uuid is null or id < :after::uuid)
                                        order by id desc limit :size offset :offset
                                        """)
                        .param("after", paging.after())
                        .param("address", address)
                        .param("inForce", inForce)
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(new SimplePropertyRowMapper<>(Suppression.class))
                        .list();
        long total =
                jdbc.sql("select count(*) from mail_suppression " + FILTER)
                        .param("address", address)
                        .param("inForce", inForce)
                        .query(Long.class)
                        .single();
        return PageOf.of(content, paging, total);
    }

    /// Lifting does not send the mails that were suppressed before. An operator can resend them.
    ///
    /// @param id the suppression ID
    @Operation(
            summary = "Lift an email suppression",
            description =
                    """
                    Allows emails to the address again. The entry remains listed, with the `reason`
                    and the staff member who lifted it.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"404 NOT_FOUND", "409 ALREADY_LIFTED"})
    @PostMapping("/{id}/lift")
    Suppression lift(@PathVariable UUID id, Caller caller, @Valid @RequestBody Reason body) {
        int lifted =
                jdbc.sql(
                                """
                                update mail_suppression
                                set lifted_at = :now, lifted_by = :by, lifted_reason = :reason
                                where id = :id and lifted_at is null
                                """)
                        .param("id", id)
                        .param("now", utc(clock.instant()))
                        .param("by", caller.nameAndId())
                        .param("reason", body.reason())
                        .update();
        var suppression =
                jdbc.sql(SELECT + "where id = :id")
                        .param("id", id)
                        .query(Suppression.class)
                        .optional()
                        .orElseThrow(() ->
                                new ProblemException(
                                        CommonProblem.NOT_FOUND, "There is no suppression " + id));
        if (lifted == 0) {
            throw new ProblemException(
                    NotificationProblem.ALREADY_LIFTED, "Mails are sent to the address again");
        }
        log.atInfo().addKeyValue("suppressionId", id).log("suppression lifted");
        return suppression;
    }

    /// A request to lift a suppression.
    ///
    /// @param reason why the suppression is lifted
    @Schema(name = "Lift")
    record Reason(@NotBlank @Size(max = 500) String reason) {}

    /// An entry in the email suppression list.
    ///
    /// @param id the suppression ID
    /// @param address the suppressed email address
    /// @param cause why the address was suppressed
    /// @param detail the details reported by the email provider
    /// @param notificationId the ID of the bounced email, if SES reported it
    /// @param since when the suppression began
    /// @param liftedAt when the suppression was lifted; absent while it is active
    /// @param liftedBy the staff member who lifted it
    /// @param liftedReason why it was lifted
    record Suppression(
            UUID id,
            String address,
            Cause cause,
            String detail,
            @Nullable MailId notificationId,
            Instant since,
            @Nullable Instant liftedAt,
            @Nullable String liftedBy,
            @Nullable String liftedReason) {}

    enum Cause {
        BOUNCE,
        COMPLAINT
    }
}

package com.winemall.notification.announcement;

import static com.winemall.notification.announcement.DraftController.notFound;

import com.winemall.notification.NotificationProblem;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets administrators send an announcement now or later, and stop it.
@Tag(name = "Announcement")
@RestController
@RequestMapping("/api/announcements/{id}")
class SendingController {

    private static final Logger log = LoggerFactory.getLogger(SendingController.class);
    private static final Duration LEAD_TIME_MAX = Duration.ofDays(366);

    private final AnnouncementRepository announcements;
    private final AnnouncementContentFactory contents;
    private final SendTimeEstimator estimates;
    private final CurrentSettings currentSettings;
    private final TransactionOperations transaction;
    private final Clock clock;

    SendingController(
            AnnouncementRepository announcements,
            AnnouncementContentFactory contents,
            SendTimeEstimator estimates,
            CurrentSettings currentSettings,
            TransactionOperations transaction,
            Clock clock) {
        this.announcements = announcements;
        this.contents = contents;
        this.estimates = estimates;
        this.currentSettings = currentSettings;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// @param id the announcement ID
    /// @param sendAt the planned send time; defaults to now
    @Operation(
            summary = "Estimate an announcement's audience and duration",
            description =
                    """
                    `lastAt` is the estimated time of the last email, allowing for queued emails and
                    earlier announcements. `late` is true if that is after `opensAt`, the release's
                    earliest opening.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @GetMapping("/estimate")
    SendTimeEstimator.AnnouncementEstimate estimate(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable Instant sendAt) {
        var announcement = require(id);
        return estimates.of(
                announcement, contents.require(announcement.draft()), startTime(sendAt));
    }

    /// A request that is retried after the sending has begun changes nothing.
    ///
    /// @param id the announcement ID
    @Operation(
            summary = "Send or schedule an announcement",
            description =
                    """
                    Sends the announcement at `sendAt`, or immediately if that is omitted or in the
                    past. Has no effect once sending has started. Returns 400 for a time after the
                    sale ends, and `ANNOUNCEMENT_NOT_DRAFT` for a stopped announcement.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "404 NOT_FOUND",
        "409 ANNOUNCEMENT_NOT_DRAFT",
        "409 NOTHING_TO_ANNOUNCE",
        "409 SELLER_INCOMPLETE"
    })
    @PutMapping("/sending")
    AnnouncementView send(
            @PathVariable UUID id, Caller caller, @Valid @RequestBody AnnouncementSending body) {
        var at = startTime(body.sendAt());
        var announcement = require(id);
        if (!announcement.hasStarted()) {
            requireSendable(announcement.draft(), at);
        }
        return change(
                id,
                caller,
                locked -> {
                    switch (locked.status()) {
                        case DRAFT, SCHEDULED -> locked.schedule(at, caller.name());
                        case SENDING, SENT -> {}
                        case STOPPED ->
                                throw new ProblemException(
                                        NotificationProblem.ANNOUNCEMENT_NOT_DRAFT,
                                        "A stopped announcement cannot be sent again; write a new one");
                    }
                });
    }

    /// An announcement that has not begun becomes a draft again.
    ///
    /// @param id the announcement ID
    @Operation(
            summary = "Stop an announcement",
            description =
                    """
                    Reverts a scheduled announcement to a draft, or stops one that is being sent.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/sending")
    AnnouncementView stop(@PathVariable UUID id, Caller caller) {
        return change(
                id,
                caller,
                locked -> {
                    switch (locked.status()) {
                        case SCHEDULED -> locked.redraft(locked.draft(), caller.name());
                        case SENDING -> locked.stopBy(caller.name(), clock.instant());
                        case DRAFT, SENT, STOPPED -> {}
                    }
                });
    }

    /// Advertising has to name its sender and how to reach the sender (Network Act, article 50(4)).
    private void requireSendable(AnnouncementDraft draft, Instant at) {
        var settings = currentSettings.get();
        var missing = settings.merchant().missing(settings.law());
        if (!missing.isEmpty()) {
            throw new ProblemException(
                    NotificationProblem.SELLER_INCOMPLETE,
                    "Enter these in the shop's settings first: " + String.join(", ", missing));
        }
        var sale = contents.require(draft).sale();
        if (sale != null && !at.isBefore(sale.endsAt())) {
            throw ProblemException.invalid("sendAt", "must be before the end of the sale");
        }
    }

    /// A time that is absent or has passed means now.
    private Instant startTime(@Nullable Instant requested) {
        var now = clock.instant();
        if (requested != null && requested.isAfter(now.plus(LEAD_TIME_MAX))) {
            throw ProblemException.invalid("sendAt", "must be within a year");
        }
        return requested == null || requested.isBefore(now)
                ? now
                : requested.truncatedTo(ChronoUnit.MICROS);
    }

    private AnnouncementView change(UUID id, Caller caller, Consumer<Announcement> rule) {
        var changed =
                transaction.execute(_ -> {
                    var locked = announcements.findLockedById(id).orElseThrow(() -> notFound(id));
                    rule.accept(locked);
                    return announcements.saveAndFlush(locked);
                });
        log.atInfo()
                .addKeyValue("announcementId", id)
                .addKeyValue("callerId", caller.id())
                .addKeyValue("status", changed.status())
                .log("announcement scheduled or stopped by staff");
        return changed.view();
    }

    private Announcement require(UUID id) {
        return announcements.findOneById(id).orElseThrow(() -> notFound(id));
    }

    /// A request to send or schedule an announcement.
    ///
    /// @param sendAt the send time; omit to send immediately
    record AnnouncementSending(@Nullable Instant sendAt) implements StrictBody {}
}

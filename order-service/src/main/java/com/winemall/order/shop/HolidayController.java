package com.winemall.order.shop;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.TextForm;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "Holiday")
@RestController
@RequestMapping("/api/holiday")
class HolidayController {

    private static final Logger log = LoggerFactory.getLogger(HolidayController.class);

    /// This limit catches a mistyped year.
    private static final Duration AHEAD_MAX = Duration.ofDays(366);

    private final HolidayCache holidays;
    private final HolidayGuard guard;
    private final Clock clock;

    HolidayController(HolidayCache holidays, HolidayGuard guard, Clock clock) {
        this.holidays = holidays;
        this.guard = guard;
        this.clock = clock;
    }

    @Operation(
            summary = "Retrieve the holiday",
            description =
                    """
                    Returns the current or next holiday. While `closed` is true, new orders,
                    entries, allocation requests and grants fail with `SHOP_ON_HOLIDAY`, which includes
                    `until` and `message`. Idempotent retries of earlier orders still return their
                    stored response. A holiday extends customers' deadlines.
                    """)
    @PermitAll
    @GetMapping
    HolidayView find() {
        return holidays.currentOrNext()
                .map(it -> new HolidayView(it.includes(clock.instant()), it))
                .orElse(new HolidayView(false, null));
    }

    @Operation(
            summary = "Schedule a holiday",
            description =
                    """
                    Replaces any existing holiday. `from` defaults to now, and `until` must be
                    within a year.

                    Fails with `SALE_DURING_HOLIDAY` if a release or ballot opens, opens a tier or
                    stops taking entries during the holiday. `sales` has their `id` and `name`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 SALE_DURING_HOLIDAY")
    @PutMapping
    HolidayView set(Caller caller, @Valid @RequestBody NewHoliday body) {
        var now = clock.instant();
        var from = body.from() == null || body.from().isBefore(now) ? now : body.from();
        if (body.until().isAfter(now.plus(AHEAD_MAX))) {
            throw ProblemException.invalid("until", "must be within a year");
        }
        var until = body.until().truncatedTo(ChronoUnit.SECONDS);
        if (!until.isAfter(from)) {
            throw ProblemException.invalid("until", "must be in the future, and after from");
        }
        holidays.set(
                new Holiday(from.truncatedTo(ChronoUnit.SECONDS), until, body.message().text()),
                guard);
        log.atInfo()
                .addKeyValue("callerId", caller.id())
                .addKeyValue("from", from)
                .addKeyValue("until", until)
                .log("holiday set");
        return find();
    }

    @Operation(
            summary = "End the holiday",
            description = "Reopens the shop immediately, or cancels a scheduled holiday.")
    @RolesAllowed("ADMIN")
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(Caller caller) {
        holidays.remove();
        log.atInfo().addKeyValue("callerId", caller.id()).log("holiday removed");
    }

    /// The shop's holiday status.
    ///
    /// @param closed whether the shop is currently closed
    /// @param holiday the current or next holiday, if any
    record HolidayView(boolean closed, @Nullable Holiday holiday) {}

    /// A request to schedule a holiday.
    ///
    /// @param from when the holiday starts; defaults to now
    /// @param until when the shop reopens, at most a year ahead
    /// @param message the notice shown to customers
    record NewHoliday(
            @Nullable Instant from,
            @NotNull Instant until,
            @NotNull @Valid HolidayMessage message) {}

    /// A holiday notice, by language.
    ///
    /// @param ko the Korean text
    /// @param en the English text
    /// @param others the text in other languages, by language code
    record HolidayMessage(
            @Nullable @Size(max = 300) String ko,
            @Nullable @Size(max = 300) String en,
            @JsonAnySetter @Schema(hidden = true) Map<String, @Size(max = 300) String> others)
            implements TextForm {}
}

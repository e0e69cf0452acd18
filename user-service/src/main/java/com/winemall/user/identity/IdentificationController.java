package com.winemall.user.identity;

import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.AccountDeletedException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Identifies users as adults. The birth date is not kept.
@RestController
class IdentificationController {

    private final MarketingConsentService consents;
    private final Optional<AdultCheck> agency;
    private final IdentifiedPersonRepository identifiedPersonRepository;
    private final AgeLimit ageLimit;
    private final Clock clock;

    IdentificationController(
            MarketingConsentService consents,
            Optional<AdultCheck> agency,
            IdentifiedPersonRepository identifiedPersonRepository,
            AgeLimit ageLimit,
            Clock clock) {
        this.consents = consents;
        this.agency = agency;
        this.identifiedPersonRepository = identifiedPersonRepository;
        this.ageLimit = ageLimit;
        this.clock = clock;
    }

    /// How the user's browser opens the agency's window.
    @Operation(
            summary = "Start age verification",
            description =
                    """
                    Returns the `parameters` for the identity verification provider's script; the
                    simulator has none. Returns 503 if no provider is configured.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/users/me/identification")
    IdentificationWindow window(Caller caller) {
        return agency.map(it -> new IdentificationWindow(it.window(caller.id())))
                .orElseThrow(IdentificationController::noAgency);
    }

    /// There is no transaction here, so that no database connection is held while the agency is
    /// called.
    @Operation(
            summary = "Complete age verification",
            description =
                    """
                    Marks the user as `adult`. Until then, orders are rejected with
                    `ADULT_CHECK_REQUIRED`, unless `age.adultCheck` is `OFF`. If a person has
                    several accounts, only one is eligible for each sale and campaign; the
                    others receive `INELIGIBLE`. A guest's verification covers only that session.

                    `UNDER_AGE` also withdraws marketing consent. `IDENTIFICATION_INCOMPLETE` means
                    that the certificate has no connecting information (CI); another certificate may
                    work.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"403 UNDER_AGE", "422 IDENTIFICATION_INCOMPLETE"})
    @PostMapping("/api/users/me/identification")
    Profile identify(Caller caller, @Valid @RequestBody Identification body) {
        var result =
                agency.orElseThrow(IdentificationController::noAgency)
                        .identify(caller.id(), body.token().value());
        return switch (result) {
            case AdultCheck.Result.Identified(var person, var yearOfBirth) -> {
                if (yearOfBirth > ageLimit.latestYearOfBirth(clock.instant())) {
                    consents.excludeMinor(caller.id());
                    throw new ProblemException(
                            UserProblem.UNDER_AGE,
                            "You may buy wine from 1 January of the year in which you turn 19");
                }
                yield identifiedPersonRepository
                        .identify(caller.id(), person, SimulatedAdultCheck.isUsed(agency))
                        .orElseThrow(AccountDeletedException::new)
                        .profile();
            }
            case AdultCheck.Result.UnknownToken _ ->
                    throw ProblemException.invalid("token", "is unknown to the agency");
            case AdultCheck.Result.Incomplete _ ->
                    throw new ProblemException(
                            UserProblem.IDENTIFICATION_INCOMPLETE,
                            "This certificate does not give us the connecting information (CI). Choose another one, such as PASS, or ask the shop");
            case AdultCheck.Result.NoResponse _ -> throw unavailable();
        };
    }

    private static ProblemException noAgency() {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE,
                "The merchant has not set up an identification agency");
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                CommonProblem.SERVICE_UNAVAILABLE,
                "The identification agency cannot be reached; try again");
    }

    /// The configuration of the identity verification window.
    ///
    /// @param parameters the parameters for the provider's script; empty for the simulator
    record IdentificationWindow(Map<String, String> parameters) {}

    /// A request to complete age verification.
    ///
    /// @param token the token from the identity verification provider
    record Identification(@NotNull Secret token) {}
}

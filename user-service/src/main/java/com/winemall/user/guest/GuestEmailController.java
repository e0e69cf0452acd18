package com.winemall.user.guest;

import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserNotFoundException;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.SubscribeHandler;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.UUID;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Lets a guest, or staff on the guest's behalf, correct a mistyped email address.
@Tag(name = "User")
@RestController
class GuestEmailController {

    private final UserRepository users;
    private final UserEventPublisher events;
    private final SubscribeHandler subscriptions;

    GuestEmailController(
            UserRepository users, UserEventPublisher events, SubscribeHandler subscriptions) {
        this.users = users;
        this.events = events;
        this.subscriptions = subscriptions;
    }

    /// @param id the guest's customer ID
    @Operation(
            summary = "Correct a guest's email address",
            description =
                    """
                    Available to the guest, three times, and to `SUPPORT`. The new address applies to
                    all of the guest's orders: their confirmations and invoices are sent again, and
                    their pick-up codes are replaced. An order that the old address's owner has
                    claimed returns to the guest with its delivery address, unless it has shipped.
                    A guest who signed up with `marketing` gets a new subscription link.
                    Any address is accepted. Sending the current address changes nothing, so a retry
                    is safe.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT"})
    @ProblemCodes({"404 NOT_FOUND", "409 CORRECTION_LIMIT_REACHED", "409 NOT_A_GUEST"})
    @PutMapping("/api/users/{id}/guest-email")
    @Transactional
    Profile correct(Caller caller, @PathVariable UUID id, @Valid @RequestBody GuestEmail body) {
        boolean byStaff = caller.has(Role.SUPPORT);
        if (!byStaff && !caller.id().value().equals(id)) {
            throw new UserNotFoundException(id);
        }
        var guest = users.findLockedById(id).orElseThrow(() -> new UserNotFoundException(id));
        if (!guest.isGuest()) {
            throw new ProblemException(
                    UserProblem.NOT_A_GUEST, "Only its owner can change an account's address");
        }
        if (guest.email().equals(body.email())) {
            return guest.profile();
        }
        if (!byStaff && guest.correctionsLeft() == 0) {
            throw new ProblemException(
                    UserProblem.CORRECTION_LIMIT_REACHED, "Ask the shop to correct the address");
        }
        guest.correctEmail(new EmailAddress(body.email()), byStaff);
        events.publishEmailCorrection(users.saveAndFlush(guest));
        if (guest.hasRequestedSubscription()) {
            subscriptions.requestFor(guest);
        }
        SecurityLog.about(guest.id()).addKeyValue("by", caller.id()).log("guest email corrected");
        return guest.profile();
    }

    /// A guest's corrected email address.
    ///
    /// @param email the email address
    record GuestEmail(@NotNull @ValidEmailAddress String email) {}
}

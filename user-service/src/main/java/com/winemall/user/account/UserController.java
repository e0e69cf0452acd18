package com.winemall.user.account;

import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.account.UpdateProfileHandler.UpdateProfile;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserNotFoundException;
import com.winemall.user.domain.UserRepository;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Reads and updates a user's profile.
@RestController
@RequestMapping("/api/users")
class UserController {

    private final UserRepository users;
    private final UpdateProfileHandler updateProfile;
    private final PasswordVerifier verifier;

    UserController(
            UserRepository users, UpdateProfileHandler updateProfile, PasswordVerifier verifier) {
        this.users = users;
        this.updateProfile = updateProfile;
        this.verifier = verifier;
    }

    @Operation(
            summary = "Retrieve your profile",
            description =
                    """
                    Returns the current user, including any marketing consent and group IDs.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/me")
    Profile profile(Caller caller) {
        return users.findOneById(caller.id().value())
                .map(User::profile)
                .orElseThrow(AccountDeletedException::new);
    }

    /// Users can read their own profile. Staff can read any, because they compare the name with an
    /// identity document when they hand an order over.
    ///
    /// @param id the user ID
    @Operation(
            summary = "Retrieve a user",
            description =
                    """
                    Staff can retrieve any user, and see `unclaimed: true` on imported accounts.
                    Customers can retrieve only their own profile.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}")
    Profile findById(Caller caller, @PathVariable UUID id) {
        return users.findOneById(id)
                .filter(_ -> caller.isStaff() || caller.id().value().equals(id))
                .map(User::profile)
                .orElseThrow(() -> new UserNotFoundException(id));
    }

    @Operation(
            summary = "Update your profile",
            description =
                    """
                    Updates the name, language or password. A password change requires
                    `currentPassword`, revokes all sessions, removes all passkeys and provider links,
                    and is confirmed by email.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "400 PASSWORD_TOO_COMMON",
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "429 LOGIN_LOCKED"
    })
    @PatchMapping("/me")
    Profile update(
            Caller caller, @Valid @RequestBody UpdateProfile update, HttpServletRequest request) {
        if (update.password() == null) {
            return updateProfile.handle(caller.id(), update).profile();
        }
        if (update.currentPassword() == null) {
            throw ProblemException.invalid("currentPassword", "is required to change the password");
        }
        var verified = verifier.verify(caller, update.currentPassword(), request);
        return updateProfile.handle(verified, update, update.password()).profile();
    }
}

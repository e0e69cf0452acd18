package com.winemall.user.directory;

import com.winemall.contracts.user.EmailSyntax;
import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.clients.api.user.UserLookupApi;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff find users.
@Tag(name = "User")
@RestController
class UserSearchController implements UserLookupApi {

    private static final int FOUND_MAX = 20;

    private final UserRepository users;
    private final DirectoryRepository directory;

    UserSearchController(UserRepository users, DirectoryRepository directory) {
        this.users = users;
        this.directory = directory;
    }

    /// Lets staff find a customer who has written to the shop, by the exact address.
    ///
    /// @param email the exact email address
    @Operation(
            summary = "Find a user by email",
            description = "Returns a list with the matching user, or an empty list.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/users")
    List<Profile> find(@RequestParam String email) {
        return users.findByEmailKey(EmailSyntax.keyOf(email)).stream().map(User::profile).toList();
    }

    /// Lets staff find a customer who calls, by parts of the name or the address.
    @Operation(
            summary = "Search users",
            description =
                    """
                    Returns up to 20 users whose name, email address or imported company contains
                    every word of `q`. Capitals, accents and punctuation are ignored, and `ue`
                    matches `ü`.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/users/search")
    List<Profile> search(@Valid UserSearch words) {
        return directory.search(words.q(), FOUND_MAX).stream().map(User::profile).toList();
    }

    @Operation(
            summary = "Look up users in bulk",
            description =
                    """
                    Returns the users that match up to 1,000 email addresses and 1,000 IDs.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @Override
    public List<Profile> lookUp(Lookup body) {
        var keys =
                Objects.requireNonNullElse(body.emails(), List.<String>of()).stream()
                        .map(EmailSyntax::keyOf)
                        .toList();
        return users
                .findByIdInOrEmailKeyIn(Objects.requireNonNullElse(body.ids(), List.of()), keys)
                .stream()
                .map(User::profile)
                .toList();
    }

    /// @param q the words that the name, email address or company must contain
    record UserSearch(@NotBlank @Size(max = 200) String q) {}
}

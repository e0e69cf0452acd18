package com.winemall.user.directory;

import com.winemall.user.member.Profile;
import com.winemall.user.member.Members;
import com.winemall.settings.Languages;
import com.winemall.contracts.Language;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.RetryLater;
import com.winemall.tokens.Role;
import com.winemall.user.email.EmailTokens.Purpose;
import com.winemall.user.account.UpdateProfileHandler.UpdateProfile;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.password.Passwords;
import com.winemall.user.session.Sessions;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import io.swagger.v3.oas.annotations.tags.Tag;

/// Lets staff find members.
@Tag(name = "Member")
@RestController
@RequestMapping("/api/users")
class MemberSearchController {

private static final int FOUND_MAX = 20;

    private final Members members;
private final MemberFinder finder;

MemberSearchController(Members members, MemberFinder finder) {
this.members = members;
this.finder = finder;
}

/// Lets staff find a customer who has written to the shop, by the exact address.
    @Operation(summary = "Find a member by e-mail address")
    @GetMapping
    List<Profile> find(@RequestParam String email) {
        return members.findByEmailKey(email.toLowerCase(Locale.ROOT)).stream()
                .map(Profile::of)
                .toList();
    }

    /// Lets staff find a customer who calls, by parts of the name or the address.
    @Operation(summary = "Search for members by name or address")
    @GetMapping("/search")
    List<Profile> search(@Valid MemberSearch words) {
        return finder.search(words.q(), FOUND_MAX).stream().map(Profile::of).toList();
    }

    /// This is a POST, because lists of customers are too long for a query string. Unknown
    /// customers are left out.
    @Operation(summary = "Look up many members at once")
    @PostMapping("/lookups")
    List<Profile> lookUp(@Valid @RequestBody Lookup body) {
        var keys =
                Objects.requireNonNullElse(body.emails(), List.<String>of()).stream()
                        .map(email -> email.toLowerCase(Locale.ROOT))
                        .toList();
        return members
                .findByIdInOrEmailKeyIn(Objects.requireNonNullElse(body.ids(), List.of()), keys)
                .stream()
                .map(Profile::of)
                .toList();
    }

    record Lookup(
            @Nullable @Size(max = 1_000) List<@NotNull String> emails,
            @Nullable @Size(max = 1_000) List<@NotNull UUID> ids) {}

    record MemberSearch(@NotBlank @Size(max = 200) String q) {}

    }

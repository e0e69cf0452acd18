package com.winemall.user.directory;

import com.winemall.user.member.Members;
import com.winemall.user.member.Profile;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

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

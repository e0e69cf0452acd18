package com.winemall.user.local;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.settings.installation.LocalMall;
import com.winemall.settings.language.Languages;
import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Role;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.User;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.token.AccessTokenIssuer;
import com.winemall.user.validation.ShopLanguage;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Creates thousands of users with logins for load tests. They share one random password, which is
/// hashed once. The gateway has no route to it.
@RestController
@Profile(LocalMall.PROFILE)
class LoadTestController {

    private static final Duration TOKEN_LIFETIME = Duration.ofHours(1);
    private static final int USERS_PER_TRANSACTION = 500;

    private final RegisterUsersHandler registerUsers;
    private final AccessTokenIssuer accessTokens;
    private final PasswordHasher passwords;
    private final SessionRepository sessions;
    private final TransactionOperations transaction;

    LoadTestController(
            RegisterUsersHandler registerUsers,
            AccessTokenIssuer accessTokens,
            PasswordHasher passwords,
            SessionRepository sessions,
            TransactionOperations transaction) {
        this.sessions = sessions;
        this.transaction = transaction;
        this.registerUsers = registerUsers;
        this.accessTokens = accessTokens;
        this.passwords = passwords;
    }

    @RolesAllowed("ADMIN")
    @PostMapping("/local/users")
    @ResponseStatus(HttpStatus.CREATED)
    List<Customer> create(@Valid @RequestBody NewUsers request) {
        var suffix = HexFormat.of().formatHex(KeyGenerators.secureRandom(5).generateKey());
        var password = RandomToken.next();
        var passwordHash = passwords.hash(password);
        var users =
                IntStream.rangeClosed(1, request.count())
                        .mapToObj(number -> user(request, number, suffix, passwordHash))
                        .gather(Gatherers.windowFixed(USERS_PER_TRANSACTION))
                        .flatMap(batch -> registerUsers.handle(batch).stream())
                        .toList();
        var refreshTokens =
                logIn(
                        users.stream()
                                .limit(Objects.requireNonNullElse(request.logins(), 0))
                                .toList());
        // The stream is parallel, because signing each access token takes a millisecond.
        return users.parallelStream()
                .map(user -> customer(user, password, refreshTokens.get(user.id())))
                .toList();
    }

    private Map<CustomerId, Secret> logIn(List<User> users) {
        return transaction.execute(_ ->
                users.stream()
                        .collect(
                                Collectors.toMap(
                                        User::id,
                                        it -> sessions.open(it.id(), null, null).refreshToken())));
    }

    private static NewUser user(NewUsers request, int number, String suffix, String passwordHash) {
        return new NewUser(
                new EmailAddress("customer-%d-%s@example.test".formatted(number, suffix)),
                Objects.requireNonNullElse(request.name(), "Customer " + number),
                passwordHash,
                Objects.requireNonNullElse(
                        request.locale(), Languages.all().get(number % Languages.all().size())),
                Role.CUSTOMER,
                true);
    }

    private Customer customer(User user, Secret password, @Nullable Secret refreshToken) {
        return new Customer(
                user.id(),
                user.email(),
                user.name(),
                password,
                refreshToken,
                accessTokens.issue(user, user.role(), TOKEN_LIFETIME).value());
    }

    /// @param logins how many of them, from the first, also get a refresh token
    /// @param name the name for every account; numbered by default
    /// @param locale the language for every account; by default, the shop's languages in rotation
    record NewUsers(
            @NotNull @Min(1) @Max(10_000) Integer count,
            @Nullable @Min(0) Integer logins,
            @Nullable String name,
            @Nullable @ShopLanguage Language locale) {}

    record Customer(
            CustomerId id,
            String email,
            String name,
            Secret password,
            @Nullable Secret refreshToken,
            Secret accessToken) {}
}

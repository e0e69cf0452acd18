package com.winemall.user.login;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.login.ProviderLinkRepository.ProviderLink;
import com.winemall.user.oidc.Authorization;
import com.winemall.user.oidc.OidcProviderRegistry;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.validation.PersonName;
import com.winemall.user.validation.ShopLanguage;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Login at an OpenID Connect provider, for browsers. The provider sends the browser back to a page
/// of the shop, which posts the code. So each step is a same-origin request, and the browser sends
/// the `SameSite=Strict` cookies with it.
@RestController
class ProviderController {

    private final OidcProviderRegistry providers;
    private final PendingLoginRepository pending;
    private final ProviderLoginHandler handler;
    private final ProviderLinkRepository links;
    private final PasswordVerifier verifier;
    private final SessionCookieService cookies;
    private final UnlinkProviderHandler unlinkProvider;

    ProviderController(
            OidcProviderRegistry providers,
            PendingLoginRepository pending,
            ProviderLoginHandler handler,
            ProviderLinkRepository links,
            PasswordVerifier verifier,
            SessionCookieService cookies,
            UnlinkProviderHandler unlinkProvider) {
        this.providers = providers;
        this.pending = pending;
        this.handler = handler;
        this.links = links;
        this.verifier = verifier;
        this.cookies = cookies;
        this.unlinkProvider = unlinkProvider;
    }

    @Operation(
            summary = "List login providers",
            description = "Returns the configured OpenID Connect providers.")
    @PermitAll
    @GetMapping("/api/login-providers")
    List<LoginProvider> loginProviders() {
        return providers.all().stream()
                .map(it -> new LoginProvider(it.id(), it.name(), it.nameKo()))
                .toList();
    }

    /// @param id the provider ID
    @Operation(
            summary = "Start a provider login",
            description =
                    """
                    Redirect the browser to `url`. The provider redirects back to
                    `/login/{id}?code=&state=`.
                    """)
    @PermitAll
    @ProblemCodes({"404 NOT_FOUND", "503 PROVIDER_UNAVAILABLE"})
    @SafeToRepeat
    @PostMapping("/api/session/providers/{id}")
    ProviderPage beginAtProvider(
            @PathVariable String id, HttpServletRequest request, HttpServletResponse response) {
        var authorization = providers.client(id).begin();
        SessionCookieService.setPending(request, response, pending.store(authorization));
        return new ProviderPage(authorization.url().value());
    }

    /// @param id the provider ID
    @Operation(
            summary = "Complete a provider login",
            description =
                    """
                    The browser that started the login can call this once, within 10 minutes. The
                    outcome `LOGGED_IN` sets the session cookies. `ADDRESS_KNOWN` means that an
                    account has this address, or that a password change removed the account's link
                    to the provider. Otherwise the outcome is `UNKNOWN`. Staff and users with
                    two-factor authentication receive `PASSWORD_REQUIRED`.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 PROVIDER_LOGIN_FAILED",
        "403 ACCOUNT_BLOCKED",
        "403 PASSWORD_REQUIRED",
        "404 NOT_FOUND",
        "503 PROVIDER_UNAVAILABLE"
    })
    @PostMapping("/api/session/providers/{id}/code")
    ProviderLogin returnFromProvider(
            @PathVariable String id,
            @Valid @RequestBody ProviderCode body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var authorization =
                pending.consume(pendingToken(request), Authorization.class)
                        .orElseThrow(LoginNotStartedException::new);
        if (!authorization.provider().equals(id)) {
            throw new LoginNotStartedException();
        }
        var identity =
                providers
                        .client(id)
                        .finish(authorization, new Secret(body.state()), new Secret(body.code()));
        var tokens = handler.login(identity);
        if (tokens.isPresent()) {
            logIn(request, response, tokens.get());
            return ProviderLogin.LOGGED_IN;
        }
        SessionCookieService.setPending(request, response, pending.store(identity));
        return new ProviderLogin(
                handler.hasAccount(identity) ? Outcome.ADDRESS_KNOWN : Outcome.UNKNOWN,
                identity.name(),
                identity.email());
    }

    @Operation(
            summary = "Sign up with a provider",
            description =
                    """
                    Use this when `POST /api/session/providers/{id}/code` did not log the browser
                    in. Creates an account and logs in. The profile has `passwordless: true` until a
                    password is set through a reset. If the provider has verified an unclaimed
                    account's email address, that account is claimed instead. Only an address that
                    the provider has verified can return `EMAIL_TAKEN`; any other is treated as by
                    `POST /api/users`.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 PROVIDER_LOGIN_FAILED",
        "403 ACCOUNT_BLOCKED",
        "403 PASSWORD_REQUIRED",
        "403 UNDER_AGE",
        "409 EMAIL_TAKEN"
    })
    @PostMapping("/api/session/sign-up")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void signUpWithProvider(
            @Valid @RequestBody ProviderSignUp body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var email = new EmailAddress(body.email());
        var tokens =
                handler.signUp(
                        pendingToken(request),
                        email,
                        body.name(),
                        body.locale(),
                        Boolean.TRUE.equals(body.marketing()));
        logIn(request, response, tokens);
    }

    @Operation(
            summary = "Link a login provider",
            description =
                    """
                    Use this when `POST /api/session/providers/{id}/code` did not log the browser
                    in. Send an existing account's email address and password to link it and log in.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 PROVIDER_LOGIN_FAILED",
        "403 ACCOUNT_BLOCKED",
        "403 PASSWORD_REQUIRED",
        "429 LOGIN_LOCKED"
    })
    @PostMapping("/api/session/link")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void linkProvider(
            @Valid @RequestBody AccountToLink body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var token = pendingToken(request);
        var client = cookies.client(request, body.email());
        var verified = verifier.verify(body.email(), body.password(), client);
        logIn(request, response, handler.link(token, verified));
    }

    @Operation(
            summary = "List linked login providers",
            description = "A password change removes all provider links.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/users/me/providers")
    List<ProviderLink> providerLinks(Caller caller) {
        return links.of(caller.id());
    }

    /// @param id the customer ID
    @Operation(
            summary = "List a customer's login providers",
            description = "For a data export by staff.")
    @RolesAllowed("ADMIN")
    @GetMapping("/api/users/{id}/providers")
    List<ProviderLink> providerLinksOfCustomer(@PathVariable UUID id) {
        return links.of(new CustomerId(id));
    }

    /// @param id the provider ID
    @Operation(
            summary = "Unlink a login provider",
            description =
                    """
                    Requires the password. Revokes the sessions created through the provider.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"401 BAD_CREDENTIALS", "403 ACCOUNT_BLOCKED", "429 LOGIN_LOCKED"})
    @DeleteMapping("/api/users/me/providers/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unlinkProvider(
            Caller caller,
            @PathVariable String id,
            @Valid @RequestBody Unlink body,
            HttpServletRequest request) {
        unlinkProvider.handle(verifier.verify(caller, body.password(), request), id);
    }

    private static Secret pendingToken(HttpServletRequest request) {
        return SessionCookieService.pending(request).orElseThrow(LoginNotStartedException::new);
    }

    private void logIn(HttpServletRequest request, HttpServletResponse response, TokenPair tokens) {
        cookies.logIn(request, response, tokens);
        SessionCookieService.clearPending(request, response);
    }

    /// An OpenID Connect login provider.
    ///
    /// @param id the provider ID
    /// @param name the display name
    /// @param nameKo the display name in Korean
    record LoginProvider(String id, String name, String nameKo) {}

    /// The redirect that starts a provider login.
    ///
    /// @param url the provider's authorisation URL
    record ProviderPage(String url) {}

    /// The callback parameters of a provider login.
    ///
    /// @param code the OAuth authorisation code
    /// @param state the OAuth state value
    record ProviderCode(
            @NotBlank @Size(max = 4096) String code, @NotBlank @Size(max = 256) String state) {

        @Override
        public String toString() {
            return "(secret)";
        }
    }

    /// The result of a provider login.
    ///
    /// @param outcome the result: `LOGGED_IN`, `ADDRESS_KNOWN` if an existing account can be
    ///   linked, or `UNKNOWN`
    /// @param name the name from the provider, to prefill the next form
    /// @param email the email address from the provider, to prefill the next form
    record ProviderLogin(Outcome outcome, @Nullable String name, @Nullable String email) {

        static final ProviderLogin LOGGED_IN = new ProviderLogin(Outcome.LOGGED_IN, null, null);
    }

    enum Outcome {
        LOGGED_IN,
        /// No account is linked now. But one was linked before, or an account has the address that
        /// the provider has confirmed.
        ADDRESS_KNOWN,
        UNKNOWN
    }

    /// A request to create an account from a provider login.
    ///
    /// @param email the email address
    /// @param name the user's name
    /// @param locale the preferred language
    /// @param marketing whether the user opted in to marketing emails
    record ProviderSignUp(
            @NotNull @ValidEmailAddress String email,
            @NotNull @PersonName String name,
            @NotNull @ShopLanguage Language locale,
            @Nullable Boolean marketing) {}

    /// The credentials of the account to link to a login provider.
    ///
    /// @param email the email address
    /// @param password the current password
    record AccountToLink(
            @NotNull @Size(min = 1, max = 254) String email,
            @NotNull @PasswordLength(min = 1) Secret password) {}

    /// A request to unlink a login provider.
    ///
    /// @param password the current password
    record Unlink(@NotNull @PasswordLength(min = 1) Secret password) {}
}

package com.winemall.user.email;

import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.PasswordVerifier;
import com.winemall.user.member.MailAddress;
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

/// Changes and confirms a member's e-mail address.
@Tag(name = "Member")
@RestController
@RequestMapping("/api/users")
class ConfirmEmailController {

private final ConfirmEmailHandler confirmEmail;
private final PasswordVerifier verifier;

ConfirmEmailController(ConfirmEmailHandler confirmEmail, PasswordVerifier verifier) {
this.confirmEmail = confirmEmail;
this.verifier = verifier;
}

/// Sends a link to the new address, which replaces the old one once it is confirmed. If the
    /// request names the current address, its link is sent again.
    @Operation(summary = "Ask to change the member's e-mail address")
    @PostMapping("/me/email")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void changeEmail(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @Valid @RequestBody ChangeEmail body,
            HttpServletRequest request) {
        var email = new EmailAddress(body.email());
        if (body.password() != null) {
            confirmEmail.request(verifier.verify(caller, body.password(), request), email);
        } else if (!confirmEmail.correct(
                caller.id(), email, token.getClaimAsInstant(Sessions.PROVIDER_LOGIN_CLAIM))) {
            throw ProblemException.invalid("password", "must not be null");
        }
    }

    /// Sends the link again that confirms the member's address.
    @Operation(summary = "Send the confirmation link again")
    @PostMapping("/me/confirmations")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void sendLinkAgain(Caller caller) {
        if (!confirmEmail.requestAgain(caller.id())) {
            throw new RetryLater(CommonProblem.TOO_MANY_REQUESTS, Purpose.CONFIRM_EMAIL.lifetime());
        }
    }

    @Operation(summary = "Confirm an e-mail address with the token of its link")
    @SecurityRequirements
    @PostMapping("/confirmations")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void confirmEmail(@Valid @RequestBody Confirmation body) {
        confirmEmail.confirm(body.token());
    }

    record ChangeEmail(
            @NotNull @MailAddress String email,
            @Nullable @PasswordLength(min = 1) Secret password) {}

    record Confirmation(@NotNull Secret token) {}

    }

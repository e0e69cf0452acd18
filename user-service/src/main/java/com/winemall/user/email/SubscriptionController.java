package com.winemall.user.email;

import com.winemall.contracts.Language;
import com.winemall.contracts.SaleId;
import com.winemall.settings.language.Languages;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.validation.ShopLanguage;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The mailing list, for visitors without a login.
@Tag(name = "Marketing")
@RestController
@RequestMapping("/api/auth/subscriptions")
class SubscriptionController {

    private final SubscribeHandler subscriptions;

    SubscriptionController(SubscribeHandler subscriptions) {
        this.subscriptions = subscriptions;
    }

    @Operation(
            summary = "Request a mailing list subscription",
            description =
                    """
                    Returns 202 for any address, and emails a single-use `/confirm?token=` link that
                    is valid for one day. Nothing changes until it is confirmed, and an opt-out
                    or account deletion revokes it. A mailbox gets at most five links per day, and
                    its tagged addresses (`a+x@`) five more. A network can request 20 links per day.
                    """)
    @PermitAll
    @ProblemCodes("429 SUBSCRIPTION_LIMIT_REACHED")
    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    void requestSubscription(@Valid @RequestBody SubscriptionRequest body) {
        subscriptions.request(
                new EmailAddress(body.email()), orDefault(body.locale()), body.saleId());
    }

    @Operation(
            summary = "Confirm a mailing list subscription",
            description =
                    """
                    Records marketing consent for the address, and does not log in. An address
                    without an account gets an `unclaimed` one. An unconfirmed account that holds
                    the address becomes a guest.
                    """)
    @PermitAll
    @ProblemCodes({"400 INVALID_LINK", "403 UNDER_AGE", "409 EMAIL_TAKEN"})
    @PutMapping
    ConfirmedSubscription confirmSubscription(@Valid @RequestBody SubscriptionToken body) {
        return new ConfirmedSubscription(
                subscriptions.confirm(body.token(), orDefault(body.locale())));
    }

    private static Language orDefault(@Nullable Language locale) {
        return Objects.requireNonNullElse(locale, Languages.DEFAULT);
    }

    /// A request to join the mailing list.
    ///
    /// @param email the email address
    /// @param locale the language of the email with the link
    /// @param saleId the ID of a release to be reminded of; ignored if it has opened or is unknown
    record SubscriptionRequest(
            @NotNull @ValidEmailAddress String email,
            @Nullable @ShopLanguage Language locale,
            @Nullable UUID saleId) {}

    /// A request to confirm a subscription.
    ///
    /// @param token the token from the emailed link
    /// @param locale the language of later emails; ignored if the address has an account
    record SubscriptionToken(@NotNull Secret token, @Nullable @ShopLanguage Language locale) {}

    /// A confirmed subscription.
    ///
    /// @param saleId the ID of the release that the subscriber asked to be reminded of
    record ConfirmedSubscription(@Nullable SaleId saleId) {}
}

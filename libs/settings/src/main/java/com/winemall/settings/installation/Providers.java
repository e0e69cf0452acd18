package com.winemall.settings.installation;

import java.util.Optional;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/// The third-party providers for payments, age verification and email. `NONE` means that one is not
/// set up yet: the shop starts, but takes no money, identifies no user or sends no email.
///
/// The choice depends on no secret, so every service that has the shop's settings makes the same
/// one.
public record Providers(Payments payments, Identification identification, Email email) {

    public static final String PAYMENTS = "winemall.payments.provider.kind";
    public static final String IDENTIFICATION = "winemall.identification.agency";
    public static final String EMAIL = "winemall.email.provider";

    public enum Payments {
        NONE,
        SIMULATOR,
        PORTONE,
        STRIPE
    }

    public enum Identification {
        NONE,
        SIMULATOR,
        PORTONE
    }

    public enum Email {
        NONE,
        SIMULATOR,
        SES,
        SMTP
    }

    /// A provider that is named in its setting is used. Otherwise the one whose account is given is
    /// used. Without an account, the local mall gets the simulator and any other shop gets `NONE`.
    ///
    /// @throws InvalidSettingException if the accounts of two payment providers are given, and
    ///   neither is named
    public static Providers of(Environment environment) {
        return new Providers(
                named(environment, PAYMENTS, Payments.class).orElseGet(() -> payments(environment)),
                named(environment, IDENTIFICATION, Identification.class)
                        .orElseGet(() -> identification(environment)),
                named(environment, EMAIL, Email.class).orElseGet(() -> email(environment)));
    }

    public boolean hasSimulator() {
        return payments == Payments.SIMULATOR
                || identification == Identification.SIMULATOR
                || email == Email.SIMULATOR;
    }

    private static Payments payments(Environment environment) {
        boolean hasPortOne = isSet(environment, "winemall.payments.portone.store-id");
        boolean hasStripe = isSet(environment, "winemall.payments.stripe.publishable-key");
        if (hasPortOne && hasStripe) {
            throw new InvalidSettingException(
                    PAYMENTS,
                    "is not set, and both PortOne and Stripe have settings",
                    "Set it to PORTONE or STRIPE");
        }
        if (hasPortOne) {
            return Payments.PORTONE;
        }
        if (hasStripe) {
            return Payments.STRIPE;
        }
        return LocalMall.isOn(environment) ? Payments.SIMULATOR : Payments.NONE;
    }

    private static Identification identification(Environment environment) {
        if (isSet(environment, "winemall.identification.portone.channel-key")) {
            return Identification.PORTONE;
        }
        return LocalMall.isOn(environment) ? Identification.SIMULATOR : Identification.NONE;
    }

    /// SES can take its credentials from the machine's role, so the sender's address is the only
    /// setting that it always needs.
    private static Email email(Environment environment) {
        if (isSet(environment, "winemall.email.smtp.host")) {
            return Email.SMTP;
        }
        if (LocalMall.isOn(environment)) {
            return Email.SIMULATOR;
        }
        return isSet(environment, "winemall.email.from") ? Email.SES : Email.NONE;
    }

    private static <T> Optional<T> named(Environment environment, String setting, Class<T> type) {
        return isSet(environment, setting)
                ? Optional.of(Binder.get(environment).bind(setting, type).get())
                : Optional.empty();
    }

    private static boolean isSet(Environment environment, String setting) {
        var value = Binder.get(environment).bind(setting, String.class);
        return value.isBound() && !value.get().isBlank();
    }
}

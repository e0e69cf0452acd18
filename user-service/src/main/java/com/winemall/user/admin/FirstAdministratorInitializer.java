package com.winemall.user.admin;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.LocalMall;
import com.winemall.settings.language.Languages;
import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Role;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.password.PasswordTooCommonException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// Registers the first administrator at start, unless the shop has an administrator or the address
/// has an account. The configured password must not revive one who has left.
@Component
class FirstAdministratorInitializer implements ApplicationRunner {

    private static final Logger log = LoggerFactory.getLogger(FirstAdministratorInitializer.class);
    private static final String NAME = "Administrator";
    private static final String EMAIL_PROPERTY = "winemall.admin.email";
    private static final String PASSWORD_PROPERTY = "winemall.admin.password";
    private static final String LOCAL_PASSWORD = "winemall-admin";
    private static final String ACTION = "Set it to a password of your own of 10 to 128 characters";

    private final @Nullable Account account;
    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final PasswordHasher passwords;

    /// @throws InvalidSettingException if the address or the password is invalid, or the local
    ///   mall's
    FirstAdministratorInitializer(
            AdminSettings settings,
            Environment environment,
            UserRepository users,
            RegisterUsersHandler registerUsers,
            PasswordHasher passwords) {
        this.account = checked(settings, environment);
        this.users = users;
        this.registerUsers = registerUsers;
        this.passwords = passwords;
    }

    private static @Nullable Account checked(AdminSettings settings, Environment environment) {
        var email = settings.email();
        var password = settings.password();
        if (password != null
                && password.value().equals(LOCAL_PASSWORD)
                && !LocalMall.isOn(environment)) {
            throw new InvalidSettingException(PASSWORD_PROPERTY, "is the local mall's", ACTION);
        }
        if (email == null || email.isEmpty()) {
            return null;
        }
        if (!EmailAddress.isValid(email)) {
            throw new InvalidSettingException(
                    EMAIL_PROPERTY, "is not an email address", "Correct it");
        }
        if (password == null || !PasswordLength.Validator.isValidNew(password)) {
            throw new InvalidSettingException(
                    PASSWORD_PROPERTY, "is missing or has a wrong length", ACTION);
        }
        return new Account(new EmailAddress(email), password);
    }

    @Override
    public void run(ApplicationArguments arguments) {
        if (account != null && !users.existsByRole(Role.ADMIN)) {
            register(account);
        }
    }

    private void register(Account configured) {
        var holder = users.findByEmailKey(configured.email().key()).orElse(null);
        if (holder != null) {
            if (holder.role() != Role.ADMIN) {
                log.atWarn()
                        .addKeyValue("customerId", holder.id())
                        .log(
                                "winemall.admin.email belongs to a user who is not an"
                                        + " administrator");
            }
            return;
        }
        try {
            var hash = passwords.hash(configured.password());
            var administrator =
                    registerUsers.handle(
                            new NewUser(
                                            configured.email(),
                                            NAME,
                                            hash,
                                            Languages.DEFAULT,
                                            Role.ADMIN,
                                            true)
                                    .withLocaleAsDefault());
            log.atInfo()
                    .addKeyValue("customerId", administrator.id())
                    .log("first administrator registered");
        } catch (PasswordTooCommonException _) {
            throw new InvalidSettingException(PASSWORD_PROPERTY, "is too easy to guess", ACTION);
        } catch (EmailTakenException _) {
            log.info("first administrator registered by another instance");
        }
    }

    private record Account(EmailAddress email, Secret password) {}

    /// @param email the email address of the first administrator; without it, none is registered
    /// @param password the initial password; later changes to this setting have no effect
    @ConfigurationProperties("winemall.admin")
    record AdminSettings(@Nullable String email, @Nullable Secret password) {}
}

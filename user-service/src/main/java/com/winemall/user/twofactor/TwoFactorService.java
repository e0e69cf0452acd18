package com.winemall.user.twofactor;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.LocalMall;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.User;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.secret.KeyCipher;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// The two-factor authentication of users. Each code works only once, whether it is a recovery code
/// or comes from the app.
@Component
public class TwoFactorService {

    /// Wrong codes are counted per user and not per client, because an attacker who gets this far
    /// already knows the password.
    private static final String ANY_CLIENT = "two-factor authentication";

    private static final int RECOVERY_CODES = 10;
    private static final int RECOVERY_CODE_LENGTH = 10;
    private static final String LETTERS = "abcdefghjkmnpqrstuvwxyz23456789";

    private final JdbcClient jdbc;
    private final LoginAttemptLimiter attempts;
    private final ServiceSecret secret;
    private final KeyCipher cipher;
    private final boolean isRequiredForStaff;
    private final TransactionOperations transaction;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    TwoFactorService(
            JdbcClient jdbc,
            LoginAttemptLimiter attempts,
            ServiceSecret secret,
            TwoFactorSettings settings,
            Environment environment,
            TransactionOperations transaction,
            Clock clock) {
        this.jdbc = jdbc;
        this.attempts = attempts;
        this.secret = secret;
        this.cipher = new KeyCipher(secret.keyFor(Purpose.TWO_FACTOR));
        this.isRequiredForStaff = settings.requiredForStaff() || isRealShop(environment);
        this.transaction = transaction;
        this.clock = clock;
    }

    /// A shop with simulated payments is for demos, which log in with a password alone.
    private static boolean isRealShop(Environment environment) {
        return !LocalMall.isOn(environment)
                && Providers.of(environment).payments() != Providers.Payments.SIMULATOR;
    }

    /// @param code the two-factor code, or null if none was sent
    /// @return false if the user has no two-factor authentication
    /// @throws ProblemException `CODE_REQUIRED`, `WRONG_TWO_FACTOR_CODE` or `LOGIN_LOCKED`
    public boolean verify(User user, @Nullable Secret code) {
        var factor = find(user.id()).filter(Factor::confirmed);
        if (factor.isEmpty()) {
            return false;
        }
        if (code == null) {
            throw new ProblemException(
                    UserProblem.CODE_REQUIRED,
                    "Send the code that your app shows, or a recovery code, as `code`");
        }
        use(user, factor.get(), code);
        return true;
    }

    /// Returns the role for the user's access token. If staff must have two-factor authentication,
    /// they get only the customer's role until they have set one up.
    public Role roleOf(User user) {
        return isRequiredFor(user) && !isOn(user.id()) ? Role.CUSTOMER : user.role();
    }

    boolean isRequiredFor(User user) {
        return isRequiredForStaff && user.role() != Role.CUSTOMER;
    }

    public boolean isOn(CustomerId id) {
        return find(id).filter(Factor::confirmed).isPresent();
    }

    /// Creates a two-factor secret, which takes effect only after [#turnOn].
    ///
    /// @return the secret for the user's app
    /// @throws ProblemException `TWO_FACTOR_ON` or `EMAIL_NOT_CONFIRMED`
    byte[] enrol(User user) {
        // A stranger may have signed up with this address. Its owner gets the account back by
        // resetting the password, which the stranger's two-factor authentication would prevent.
        if (!user.emailConfirmed()) {
            throw new ProblemException(
                    CommonProblem.EMAIL_NOT_CONFIRMED,
                    "Confirm your email address with the link that we sent you, then set up two-factor authentication");
        }
        var id = user.id();
        var bytes = KeyGenerators.secureRandom(Totp.SECRET_BYTES).generateKey();
        int stored =
                jdbc.sql(
                                """
                                insert into two_factor as factor (customer_id, secret)
                                values (:customer, :secret)
                                on conflict (customer_id) do update
                                set secret = excluded.secret
                                where not factor.confirmed
                                """)
                        .param("customer", id.value())
                        .param("secret", cipher.encrypt(id.toString(), bytes))
                        .update();
        if (stored == 0) {
            throw new ProblemException(
                    UserProblem.TWO_FACTOR_ON, "Remove it first to set up another one");
        }
        return bytes;
    }

    /// Verifies the first code for the secret of [#enrol].
    ///
    /// @throws ProblemException `WRONG_TWO_FACTOR_CODE`, `LOGIN_LOCKED` or `TWO_FACTOR_ON`
    void verifyFirstCode(User user, Secret code) {
        var factor = find(user.id()).orElseThrow(TwoFactorService::wrongCode);
        if (factor.confirmed()) {
            throw new ProblemException(
                    UserProblem.TWO_FACTOR_ON, "Two-factor authentication is already confirmed");
        }
        use(user, factor, code);
    }

    /// @param user the locked user
    /// @return the recovery codes
    List<String> turnOn(User user) {
        var codes = Stream.generate(this::recoveryCode).limit(RECOVERY_CODES).toList();
        jdbc.sql(
                        """
                        update two_factor
                        set confirmed = true, recovery_codes = :codes
                        where customer_id = :customer
                        """)
                .param("customer", user.id().value())
                .param("codes", codes.stream().map(this::hash).toArray(byte[][]::new))
                .update();
        return codes;
    }

    /// Removes two-factor authentication and its lockout after wrong codes. The caller ends the
    /// user's logins and passkeys.
    public void reset(User user) {
        delete(user.id());
        attempts.reset(user.email(), ANY_CLIENT);
    }

    boolean delete(CustomerId id) {
        return jdbc.sql("delete from two_factor where customer_id = :customer")
                        .param("customer", id.value())
                        .update()
                == 1;
    }

    private void use(User user, Factor factor, Secret input) {
        var code = input.value().replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
        attempts.check(user.email(), ANY_CLIENT);
        boolean isValid =
                transaction.execute(status -> {
                    attempts.succeeded(user.email(), ANY_CLIENT);
                    boolean used = useCode(user, factor, code) || useRecoveryCode(user, code);
                    if (!used) {
                        status.setRollbackOnly();
                    }
                    return used;
                });
        if (!isValid) {
            SecurityLog.about(user.id()).log("wrong two-factor code");
            attempts.failed(user.email(), ANY_CLIENT);
            throw wrongCode();
        }
    }

    private boolean useCode(User user, Factor factor, String code) {
        var step = Totp.stepOf(code, factor.secret(), clock.instant());
        return step.isPresent()
                && jdbc.sql(
                                        """
                                        update two_factor
                                        set last_step = :step
                                        where customer_id = :customer and last_step < :step
                                        """)
                                .param("customer", user.id().value())
                                .param("step", step.getAsLong())
                                .update()
                        == 1;
    }

    private boolean useRecoveryCode(User user, String code) {
        return jdbc.sql(
                                """
                                update two_factor
                                set recovery_codes = array_remove(recovery_codes, :code)
                                where customer_id = :customer and :code = any(recovery_codes)
                                """)
                        .param("customer", user.id().value())
                        .param("code", hash(code))
                        .update()
                == 1;
    }

    private Optional<Factor> find(CustomerId id) {
        return jdbc.sql("select secret, confirmed from two_factor where customer_id = :customer")
                .param("customer", id.value())
                .query((row, _) ->
                        new Factor(
                                cipher.decrypt(id.toString(), row.getBytes("secret")),
                                row.getBoolean("confirmed")))
                .optional();
    }

    private String recoveryCode() {
        return random.ints(RECOVERY_CODE_LENGTH, 0, LETTERS.length())
                .mapToObj(letter -> LETTERS.substring(letter, letter + 1))
                .collect(Collectors.joining());
    }

    private byte[] hash(String recoveryCode) {
        return secret.hmac(Purpose.RECOVERY_CODES, recoveryCode);
    }

    private static ProblemException wrongCode() {
        return new ProblemException(
                UserProblem.WRONG_TWO_FACTOR_CODE,
                "Wait for the next code of your app, and try that");
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Factor(byte[] secret, boolean confirmed) {}

    /// @param requiredForStaff whether staff need two-factor authentication in a shop for demos,
    ///   too. In a real shop they always do
    @ConfigurationProperties("winemall.two-factor")
    record TwoFactorSettings(@DefaultValue("false") boolean requiredForStaff) {}
}

package com.winemall.user.password;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.BackpressureException;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.password.PasswordConfiguration.HashingCosts;
import com.winemall.user.secret.ServiceSecret;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.stereotype.Component;

/// Hashes and compares passwords, a few at a time. A hash takes tens of milliseconds of a processor
/// on purpose; do not call this in a transaction, which holds a database connection.
///
/// Runs on platform threads, which the operating system preempts. A virtual thread that computes
/// keeps its carrier thread, so a few hashes would stop all other requests.
@Component
public class PasswordHasher implements AutoCloseable {

    /// The salt that marks a hash made by [#none]. It is as long as a real salt.
    private static final String SALT_OF_NONE = "without+any+passwordAA";

    private final SaltedEncoder encoder;
    private final Semaphore permits;
    private final long waitMaxMillis;
    private final ExecutorService threads;
    private final String dummyHash;
    private final HashingCosts costs;
    private final ServiceSecret secret;

    PasswordHasher(SaltedEncoder encoder, HashingCosts costs, ServiceSecret secret) {
        this.encoder = encoder;
        this.permits = new Semaphore(costs.atOnceMax(), true);
        this.waitMaxMillis = costs.waitMax().toMillis();
        this.threads =
                Executors.newFixedThreadPool(
                        costs.atOnceMax(),
                        Thread.ofPlatform().daemon().name("password-", 0).factory());
        this.costs = costs;
        this.dummyHash = unmatched(randomBytes(PasswordConfiguration.SALT_BYTES));
        this.secret = secret;
    }

    /// Hashes a new password. Each way to set one leads here, so this is where common ones are
    /// rejected.
    ///
    /// @throws PasswordTooCommonException if the password is easy to guess
    /// @throws ProblemException `SERVICE_UNAVAILABLE` if no permit is free in time
    public String hash(Secret password) {
        return hashNew(password, text -> Objects.requireNonNull(encoder.encode(text)));
    }

    /// Like [#hash], but the salt is derived from the address. Any number of unconfirmed accounts
    /// can have one address, and one hash then finds the account that a password belongs to.
    public String hashForAddress(Secret password, String emailKey) {
        return hashNew(password, text -> encoder.encode(text, saltOf(emailKey)));
    }

    /// Returns what [#hashForAddress] would have stored for a password that is entered at a login.
    public String hashForLookup(Secret password, String emailKey) {
        return limited(() -> encoder.encode(composed(password), saltOf(emailKey)));
    }

    private String hashNew(Secret password, UnaryOperator<String> encode) {
        var text = composed(password);
        Optional<String> hash =
                limited(() ->
                        CommonPasswords.contains(text)
                                ? Optional.empty()
                                : Optional.of(encode.apply(text)));
        return hash.orElseThrow(PasswordTooCommonException::new);
    }

    private byte[] saltOf(String emailKey) {
        return Arrays.copyOf(
                secret.hmac(ServiceSecret.Purpose.PASSWORD_SALTS, emailKey),
                PasswordConfiguration.SALT_BYTES);
    }

    /// @throws ProblemException `SERVICE_UNAVAILABLE` if no permit is free in time
    public boolean matches(Secret password, String hash) {
        return limited(() -> encoder.matches(composed(password), hash));
    }

    /// Takes as long as [#matches], so that the response time does not reveal whether an address
    /// has an account.
    ///
    /// @return false
    public boolean matchesDummy(Secret password) {
        return matches(password, dummyHash);
    }

    /// Returns the hash for a user without a password. Comparing a password with it takes as long
    /// as with any other hash, and always fails.
    public String none() {
        return unmatched(SALT_OF_NONE);
    }

    public static boolean isNone(String hash) {
        return hash.contains("$" + SALT_OF_NONE + "$");
    }

    /// Identifies a password, and is safe to store: without the service's secret, guesses cannot be
    /// tested against it.
    public String fingerprint(Secret password) {
        return base64(secret.hmac(ServiceSecret.Purpose.PASSWORD_FINGERPRINTS, password.value()));
    }

    @Override
    public void close() {
        threads.close();
    }

    String dummyHash() {
        return dummyHash;
    }

    private <T> T limited(Supplier<T> hashing) {
        if (!acquire()) {
            throw new BackpressureException("Too many logins at the moment; try again");
        }
        try {
            return CompletableFuture.supplyAsync(hashing, threads).join();
        } finally {
            permits.release();
        }
    }

    private boolean acquire() {
        try {
            return permits.tryAcquire(waitMaxMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Normalises the password, because keyboards may send a Hangul syllable as one character or as
    /// several.
    private static String composed(Secret password) {
        return Normalizer.normalize(password.value(), Normalizer.Form.NFC);
    }

    /// Random bytes in the format of an Argon2 hash with the same costs. Hashing a password instead
    /// would slow down each start.
    private String unmatched(String salt) {
        return Argon2Encoder.format(costs, salt, randomBytes(PasswordConfiguration.HASH_BYTES));
    }

    private static String randomBytes(int count) {
        return base64(KeyGenerators.secureRandom(count).generateKey());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }
}

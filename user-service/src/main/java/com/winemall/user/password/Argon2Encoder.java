package com.winemall.user.password;

import static com.winemall.user.password.PasswordConfiguration.HASH_BYTES;
import static com.winemall.user.password.PasswordConfiguration.LANES;
import static com.winemall.user.password.PasswordConfiguration.SALT_BYTES;

import com.winemall.user.password.PasswordConfiguration.HashingCosts;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;
import org.springframework.security.crypto.codec.Utf8;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.util.function.SingletonSupplier;

/// Computes the same hashes as Spring Security's encoder with [Libsodium], in less than a third of
/// the time. Bouncy Castle is used where that library cannot be loaded.
final class Argon2Encoder extends Argon2PasswordEncoder implements SaltedEncoder {

    /// The hashes that this shop writes: one lane, 16 bytes of salt and 32 bytes of hash.
    private static final Pattern HASH =
            Pattern.compile(
                    "\\$argon2id\\$v=19\\$m=(?<memory>\\d+),t=(?<iterations>\\d+),p=1"
                            + "\\$(?<salt>[^$]{22})\\$(?<hash>[^$]{43})");

    private final HashingCosts costs;
    private final SingletonSupplier<Optional<Libsodium>> library;

    /// @param library the libsodium loader, called lazily on the first hash to keep startup fast
    Argon2Encoder(HashingCosts costs, Supplier<Optional<Libsodium>> library) {
        super(SALT_BYTES, HASH_BYTES, LANES, costs.memoryKilobytes(), costs.iterations());
        this.costs = costs;
        this.library = SingletonSupplier.of(library);
    }

    @Override
    protected String encodeNonNullPassword(String password) {
        return encode(password, KeyGenerators.secureRandom(SALT_BYTES).generateKey());
    }

    @Override
    public String encode(String password, byte[] salt) {
        var bytes = Utf8.encode(password);
        var hash =
                library.obtain()
                        .map(it ->
                                it.argon2id(
                                        bytes, salt, costs.memoryKilobytes(), costs.iterations()))
                        .orElseGet(() -> hashInJava(bytes, salt));
        var base64 = Base64.getEncoder().withoutPadding();
        return format(costs, base64.encodeToString(salt), base64.encodeToString(hash));
    }

    private byte[] hashInJava(byte[] password, byte[] salt) {
        var generator = new Argon2BytesGenerator();
        generator.init(
                new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                        .withSalt(salt)
                        .withParallelism(LANES)
                        .withMemoryAsKB(costs.memoryKilobytes())
                        .withIterations(costs.iterations())
                        .build());
        var hash = new byte[HASH_BYTES];
        generator.generateBytes(password, hash);
        return hash;
    }

    /// libsodium's own comparison is not used, because it reports a lack of memory as a wrong
    /// password.
    @Override
    protected boolean matchesNonNull(String password, String encoded) {
        var sodium = library.obtain().orElse(null);
        var stored = HASH.matcher(encoded);
        if (sodium == null || !stored.matches()) {
            return super.matchesNonNull(password, encoded);
        }
        var base64 = Base64.getDecoder();
        var hash =
                sodium.argon2id(
                        Utf8.encode(password),
                        base64.decode(stored.group("salt")),
                        Integer.parseInt(stored.group("memory")),
                        Integer.parseInt(stored.group("iterations")));
        return MessageDigest.isEqual(hash, base64.decode(stored.group("hash")));
    }

    /// The salt and the hash are in Base64 without padding.
    static String format(HashingCosts costs, String salt, String hash) {
        return "$argon2id$v=19$m=%s,t=%s,p=%s$%s$%s"
                .formatted(costs.memoryKilobytes(), costs.iterations(), LANES, salt, hash);
    }
}

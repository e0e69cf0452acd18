package com.winemall.user.token;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Es256;
import com.winemall.user.secret.KeyCipher;
import com.winemall.user.secret.ServiceSecret;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// The key pairs for access tokens, cached from the database and reread regularly, so that keys
/// that an operator or another instance adds or retires take effect. Loaded before the web server
/// starts.
@Component
class SigningKeyStore extends LoadedAtStart {

    private static final Logger log = LoggerFactory.getLogger(SigningKeyStore.class);
    private static final String ALGORITHM = "EC";

    /// A key's id is the beginning of its thumbprint. It is short because every token has it.
    private static final int KID_LENGTH = 12;

    private final JdbcClient jdbc;
    private final KeyCipher cipher;
    private final Clock clock;

    private volatile @Nullable Snapshot snapshot;

    SigningKeyStore(JdbcClient jdbc, ServiceSecret secret, Clock clock) {
        this.jdbc = jdbc;
        this.cipher = new KeyCipher(secret.keyFor(ServiceSecret.Purpose.SIGNING_KEYS));
        this.clock = clock;
    }

    /// @throws InvalidSettingException if the stored keys were encrypted with another secret
    @Override
    protected void load() {
        reread();
    }

    /// Signs a token with the newest key.
    Secret sign(JWTClaimsSet claims) {
        return new Secret(currentSnapshot().signer().sign(claims));
    }

    /// The public keys of all pairs that are not retired.
    JWKSet published() {
        return currentSnapshot().published();
    }

    @Scheduled(fixedDelayString = "15s", initialDelayString = "15s")
    void reread() {
        snapshot = readOrCreate();
    }

    private Snapshot currentSnapshot() {
        return Objects.requireNonNull(snapshot, "signing keys are not loaded yet");
    }

    private Snapshot readOrCreate() {
        nextGeneration().ifPresent(this::create);
        var keys = read();
        var newest = keys.getFirst();
        return new Snapshot(
                new Es256.Signer(newest.kid(), newest.privateKey()),
                new JWKSet(keys.stream().<JWK>map(SigningKey::published).toList()));
    }

    /// Returns the generation of the key to create, or empty if there is a key to sign with. It is
    /// determined before the key is generated, so that the insert conflicts if another instance is
    /// faster.
    private Optional<Integer> nextGeneration() {
        return jdbc.sql(
                        """
                        select coalesce(max(generation), 0) + 1
                        from signing_key
                        having count(*) filter (where retired_at is null) = 0
                        """)
                .query(Integer.class)
                .optional();
    }

    /// Newest first.
    List<SigningKey> read() {
        return jdbc.sql(
                        """
                        select kid, public_key, private_key
                        from signing_key
                        where retired_at is null
                        order by generation desc
                        """)
                .query(this::key)
                .list();
    }

    /// If another instance has inserted this generation, its key is used.
    private void create(int generation) {
        var pair = freshPair();
        boolean created =
                jdbc.sql(
                                        """
                                        insert into signing_key
                                            (generation, kid, public_key, private_key, created_at)
                                        values (:generation, :kid, :publicKey, :privateKey, :now)
                                        on conflict (generation) do nothing
                                        """)
                                .param("generation", generation)
                                .param("kid", pair.kid())
                                .param("publicKey", pair.publicKey().getEncoded())
                                .param(
                                        "privateKey",
                                        cipher.encrypt(pair.kid(), pair.privateKey().getEncoded()))
                                .param("now", utc(clock.instant()))
                                .update()
                        == 1;
        if (created) {
            log.atInfo().addKeyValue("kid", pair.kid()).log("signing key created");
        }
    }

    private static SigningKey freshPair() {
        try {
            var pair = new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
            return new SigningKey(
                    pair.getKeyID().substring(0, KID_LENGTH),
                    pair.toECPublicKey(),
                    pair.toPrivateKey());
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot generate a signing key", e);
        }
    }

    private SigningKey key(ResultSet row, int number) throws SQLException {
        var kid = row.getString("kid");
        try {
            var factory = KeyFactory.getInstance(ALGORITHM);
            var publicKey =
                    factory.generatePublic(new X509EncodedKeySpec(row.getBytes("public_key")));
            var privateKey =
                    factory.generatePrivate(
                            new PKCS8EncodedKeySpec(
                                    cipher.decrypt(kid, row.getBytes("private_key"))));
            return new SigningKey(kid, (ECPublicKey) publicKey, privateKey);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot read signing key " + kid, e);
        }
    }

    private record Snapshot(Es256.Signer signer, JWKSet published) {}

    /// @param kid the key ID in the header of each JWT that it signs
    record SigningKey(String kid, ECPublicKey publicKey, PrivateKey privateKey) {

        /// The public key as a JWK.
        ECKey published() {
            return new ECKey.Builder(Curve.P_256, publicKey)
                    .keyID(kid)
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.ES256)
                    .build();
        }
    }
}

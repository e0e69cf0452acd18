package com.winemall.user.passkey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.starter.web.SecurityLog;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// The shop as WebAuthn's relying party. It verifies that a device has signed a challenge on a page
/// of the shop, and has verified its user by a fingerprint, a face or a PIN. Whether the challenge
/// is the shop's own is checked by [PasskeyChallengeService].
@Component
public class RelyingParty {

    /// ES256 and RS256, as COSE numbers them.
    public static final List<Long> ALGORITHMS = List.of(-7L, -257L);

    private final URI shop;

    RelyingParty(ShopUrl shop) {
        this.shop = shop.base();
    }

    /// Returns the host to which devices bind their passkeys.
    public String id() {
        return shop.getHost();
    }

    /// Returns what a device calls this account, in base64url.
    public static String userHandle(CustomerId user) {
        return encode(user.toString().getBytes(UTF_8));
    }

    /// @throws PasskeyRejectedException if a check fails
    public Credential verifyNew(CustomerId user, NewPasskey registration) {
        var algorithms =
                ALGORITHMS.stream()
                        .map(COSEAlgorithmIdentifier::create)
                        .map(it ->
                                new PublicKeyCredentialParameters(
                                        PublicKeyCredentialType.PUBLIC_KEY, it))
                        .toList();
        var expected =
                new RegistrationParameters(
                        server(registration.challenge()),
                        algorithms,
                        /* userVerificationRequired= */ true);
        return checked(
                user,
                () -> {
                    var request =
                            new RegistrationRequest(
                                    decode(registration.attestationObject()),
                                    decode(registration.clientDataJSON()));
                    var verified = Library.VERIFIER.verify(request, expected);
                    var device =
                            requireNonNull(verified.getAttestationObject()).getAuthenticatorData();
                    var key = requireNonNull(device.getAttestedCredentialData());
                    return new Credential(
                            user,
                            encode(key.getCredentialId()),
                            Library.KEYS.convert(key),
                            device.getSignCount());
                });
    }

    /// @return the device's new count of signatures
    /// @throws PasskeyRejectedException if a check fails
    public long verifyLogin(Credential credential, PasskeyAssertion assertion) {
        if (!assertion.userHandle().equals(userHandle(credential.owner()))) {
            throw rejection(credential.owner(), "OtherUserHandle");
        }
        var key = Library.KEYS.convert(credential.publicKey());
        // The shop keeps no attestation, flags, extensions or transports, because no rule needs
        // them.
        var stored =
                new CredentialRecordImpl(
                        null,
                        null,
                        null,
                        null,
                        credential.signCount(),
                        key,
                        null,
                        null,
                        null,
                        null);
        var expected =
                new AuthenticationParameters(
                        server(assertion.challenge()),
                        stored,
                        /* allowCredentials= */ null,
                        /* userVerificationRequired= */ true);
        return checked(
                credential.owner(),
                () -> {
                    var request =
                            new AuthenticationRequest(
                                    key.getCredentialId(),
                                    decode(assertion.authenticatorData()),
                                    decode(assertion.clientDataJSON()),
                                    decode(assertion.signature()));
                    var verified = Library.VERIFIER.verify(request, expected);
                    return requireNonNull(verified.getAuthenticatorData()).getSignCount();
                });
    }

    private ServerProperty server(String challenge) {
        return ServerProperty.builder()
                .origin(new Origin(shop.toString()))
                .rpId(id())
                .challenge(new DefaultChallenge(challenge.getBytes(UTF_8)))
                .build();
    }

    /// The bytes come from the caller and pass several parsers, each with its own exceptions.
    private static <T> T checked(CustomerId user, Supplier<T> check) {
        try {
            return check.get();
        } catch (RuntimeException e) {
            throw rejection(user, e.getClass().getSimpleName());
        }
    }

    private static PasskeyRejectedException rejection(CustomerId user, String reason) {
        SecurityLog.about(user).addKeyValue("reason", reason).log("passkey rejected");
        return new PasskeyRejectedException();
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    /// The JVM initialises this class for the first passkey, so the start does not wait for it.
    private static final class Library {
        static final ObjectConverter CONVERTER = new ObjectConverter();
        static final AttestedCredentialDataConverter KEYS =
                new AttestedCredentialDataConverter(CONVERTER);

        /// "Non-strict" means only that a device need not prove who has made it.
        static final WebAuthnManager VERIFIER =
                WebAuthnManager.createNonStrictWebAuthnManager(CONVERTER);
    }
}

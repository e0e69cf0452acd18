package com.winemall.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.secret.Sha256;
import com.winemall.user.Api.Response;
import com.winemall.user.passkey.NewPasskey;
import com.winemall.user.passkey.PasskeyAssertion;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.cbor.CBORMapper;

/// An authenticator with one passkey, and the browser around it. It writes the bytes of WebAuthn by
/// itself, without the library that verifies them.
public final class Device {

    public static final int USER_PRESENT = 0x01;
    public static final int USER_VERIFIED = 0x04;
    private static final int WITH_CREDENTIAL = 0x40;

    public String origin = "http://localhost:8080";
    public String rpId = "localhost";
    public String userHandle = "";
    public int flags = USER_PRESENT | USER_VERIFIED;
    public int signCount;
    public KeyPair keys = newKeys();

    private final byte[] id = UUID.randomUUID().toString().getBytes(UTF_8);

    public static KeyPair newKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public NewPasskey create(Response options) {
        userHandle = options.text("userHandle");
        var key = coseKey();
        var content =
                ByteBuffer.allocate(37 + 16 + 2 + id.length + key.length)
                        .put(authenticatorData(flags | WITH_CREDENTIAL))
                        .put(new byte[16])
                        .putShort((short) id.length)
                        .put(id)
                        .put(key);
        var attestation = Map.of("fmt", "none", "attStmt", Map.of(), "authData", content.array());
        var challenge = options.text("challenge");
        return new NewPasskey(
                "Phone",
                challenge,
                encode(clientData("webauthn.create", challenge)),
                encode(CBORMapper.shared().writeValueAsBytes(attestation)));
    }

    public PasskeyAssertion sign(String challenge) {
        var client = clientData("webauthn.get", challenge);
        var authenticator = authenticatorData(flags);
        try {
            var signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(keys.getPrivate());
            signer.update(authenticator);
            signer.update(Sha256.of(client));
            return new PasskeyAssertion(
                    challenge,
                    encode(id),
                    userHandle,
                    encode(client),
                    encode(authenticator),
                    encode(signer.sign()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Adds the passkey to an account.
    ///
    /// @param proof the password and the code
    /// @return the first rejection, or the new passkey
    public Response addTo(Api api, String[] bearer, Map<String, String> proof) {
        var options = api.post("/api/users/me/passkeys/challenge", proof, bearer);
        return options.status() == 200
                ? api.post("/api/users/me/passkeys", create(options), bearer)
                : options;
    }

    public Response logIn(Api api) {
        var challenge = api.post("/api/session/passkey/challenge", Map.of()).text("challenge");
        return api.post("/api/session/passkey", sign(challenge));
    }

    /// An ES256 key as RFC 9053 writes it. The key in X.509 ends with its two coordinates.
    private byte[] coseKey() {
        var key = keys.getPublic().getEncoded();
        var x = Arrays.copyOfRange(key, key.length - 64, key.length - 32);
        var y = Arrays.copyOfRange(key, key.length - 32, key.length);
        var hex = HexFormat.of();
        return hex.parseHex(
                "a5010203262001215820" + hex.formatHex(x) + "225820" + hex.formatHex(y));
    }

    private byte[] authenticatorData(int withFlags) {
        return ByteBuffer.allocate(37)
                .put(Sha256.of(rpId))
                .put((byte) withFlags)
                .putInt(signCount)
                .array();
    }

    private byte[] clientData(String type, String challenge) {
        return JsonMapper.shared()
                .writeValueAsBytes(
                        Map.of(
                                "type",
                                type,
                                "challenge",
                                encode(challenge.getBytes(UTF_8)),
                                "origin",
                                origin));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}

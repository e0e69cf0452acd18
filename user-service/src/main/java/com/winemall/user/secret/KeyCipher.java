package com.winemall.user.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.settings.installation.InvalidSettingException;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.security.crypto.util.EncodingUtils;

/// Encrypts keys for the database with AES-GCM. The name of the key is authenticated, so a key
/// copied into another row does not decrypt.
public final class KeyCipher {

    private static final String TRANSFORMATION = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecretKey key;

    public KeyCipher(SecretKey key) {
        this.key = key;
    }

    /// @return the nonce, followed by the ciphertext
    public byte[] encrypt(String name, byte[] plain) {
        try {
            var nonce = KeyGenerators.secureRandom(NONCE_BYTES).generateKey();
            return EncodingUtils.concatenate(
                    nonce, cipher(Cipher.ENCRYPT_MODE, name, nonce).doFinal(plain));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt key " + name, e);
        }
    }

    /// @throws InvalidSettingException if it was encrypted with another secret
    public byte[] decrypt(String name, byte[] encrypted) {
        try {
            return cipher(Cipher.DECRYPT_MODE, name, encrypted)
                    .doFinal(encrypted, NONCE_BYTES, encrypted.length - NONCE_BYTES);
        } catch (AEADBadTagException _) {
            throw new InvalidSettingException(
                    "winemall.keys.encryption-secret",
                    "is not the secret that key " + name + " was encrypted with",
                    "Set it to the previous secret, or see \"Rotate the JWT signing key\" in the runbook");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt key " + name, e);
        }
    }

    /// @param start a buffer that begins with the nonce
    private Cipher cipher(int mode, String name, byte[] start) throws GeneralSecurityException {
        var cipher = Cipher.getInstance(TRANSFORMATION);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, start, 0, NONCE_BYTES));
        cipher.updateAAD(name.getBytes(UTF_8));
        return cipher;
    }
}

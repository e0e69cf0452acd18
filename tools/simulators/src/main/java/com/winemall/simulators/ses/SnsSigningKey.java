package com.winemall.simulators.ses;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Signs SNS notifications. The key is generated at first use and never leaves this machine; only
/// the local mall trusts its certificate.
@Component
class SnsSigningKey {

    private static final String ALIAS = "sns";
    private static final String PASSWORD = "password";

    private final Path file;
    private @Nullable KeyStore keyStore;

    SnsSigningKey(SesSimulatorSettings settings) {
        this.file = settings.data().resolve("sns.p12");
    }

    String sign(String text) {
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign((PrivateKey) keyStore().getKey(ALIAS, PASSWORD.toCharArray()));
            signature.update(text.getBytes(UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// In PEM format.
    String certificate() {
        try {
            var encoded = keyStore().getCertificate(ALIAS).getEncoded();
            return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                    .formatted(
                            Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII))
                                    .encodeToString(encoded));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private synchronized KeyStore keyStore() throws GeneralSecurityException {
        if (keyStore == null) {
            try {
                if (Files.notExists(file)) {
                    generate();
                }
                keyStore = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return keyStore;
    }

    /// The JDK has no API that makes certificates, only this tool.
    private void generate() throws IOException {
        var keytool =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-alias",
                                ALIAS,
                                "-keyalg",
                                "RSA",
                                "-keysize",
                                "2048",
                                "-dname",
                                "CN=sns.amazonaws.com",
                                "-validity",
                                "3650",
                                "-storepass",
                                PASSWORD,
                                "-keystore",
                                file.toString())
                        .inheritIO()
                        .start();
        if (keytool.onExit().join().exitValue() != 0) {
            throw new IOException("keytool failed");
        }
    }
}

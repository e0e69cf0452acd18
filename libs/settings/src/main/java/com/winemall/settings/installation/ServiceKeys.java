package com.winemall.settings.installation;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/// The shared secrets for service-to-service authentication. A caller sends the first key and a
/// service accepts all of them, so that a key can be rotated without downtime. A key grants no role
/// and no access under `/api`.
public final class ServiceKeys {

    public static final String PROPERTY = "winemall.service-keys";
    public static final String HEADER = "X-Service-Key";

    private static final String LOCAL_KEY = "these-calls-are-for-the-local-mall-only";

    private final String sent;
    private final List<byte[]> accepted;

    /// @throws InvalidSettingException if there is no key, or if one is unusable
    public ServiceKeys(Environment environment) {
        var setting =
                environment.getProperty(PROPERTY, LocalMall.isOn(environment) ? LOCAL_KEY : "");
        var keys = Stream.of(setting.split(",", -1)).map(String::strip).toList();
        this.accepted = keys.stream().map(key -> checked(key, environment)).toList();
        this.sent = keys.getFirst();
    }

    private static byte[] checked(String key, Environment environment) {
        if (!key.matches("\\p{Graph}*")) {
            throw new InvalidSettingException(
                    PROPERTY,
                    "has a space or a character outside ASCII",
                    "Separate keys with commas, and make each with: openssl rand -hex 32");
        }
        return SecretRules.require(PROPERTY, key, LOCAL_KEY, environment);
    }

    /// The value of [#HEADER]. Never send it to a system outside the shop.
    public String sent() {
        return sent;
    }

    /// All keys, beginning with the one that is sent.
    public List<String> all() {
        return accepted.stream().map(it -> new String(it, StandardCharsets.UTF_8)).toList();
    }

    /// Compares in constant time to prevent timing attacks.
    public boolean accepts(String key) {
        var presented = key.getBytes(StandardCharsets.UTF_8);
        return accepted.stream().anyMatch(it -> MessageDigest.isEqual(presented, it));
    }
}

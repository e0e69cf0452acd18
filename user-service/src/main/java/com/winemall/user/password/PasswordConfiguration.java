package com.winemall.user.password;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

@Configuration(proxyBeanMethods = false)
class PasswordConfiguration {

    static final int SALT_BYTES = 16;
    static final int HASH_BYTES = 32;
    static final int LANES = 1;

    /// Uses Argon2id, because bcrypt ignores everything after 72 bytes, which are only 24 Korean
    /// characters. Of the parameters that OWASP recommends as equally strong, the defaults of
    /// [PasswordSettings] need the least memory.
    @Bean
    PasswordEncoder passwordEncoder(PasswordSettings settings) {
        return new Argon2Encoder(settings, Libsodium::load);
    }

    /// The cost of password hashing. A stored hash contains its own parameters, so memory and
    /// iterations can be changed at any time.
    ///
    /// @param hashMemory for one hash
    /// @param hashIterations over that memory
    /// @param hashesAtOnceMax limits the memory and the processors that a flood of logins can take
    /// @param hashWaitMax how long a request waits for its turn to hash; after that the answer is
    ///   503
    @Validated
    @ConfigurationProperties("winemall.passwords")
    record PasswordSettings(
            @DefaultValue("7MB") DataSize hashMemory,
            @DefaultValue("5") @Min(1) @Max(100) int hashIterations,
            @DefaultValue("2") @Min(1) @Max(1000) int hashesAtOnceMax,
            @DefaultValue("8s") Duration hashWaitMax) {

        int hashMemoryKilobytes() {
            return Math.toIntExact(hashMemory.toKilobytes());
        }
    }
}

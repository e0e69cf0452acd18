package com.winemall.user.password;

import com.winemall.user.password.PasswordConfiguration.HashingCosts;
import java.time.Duration;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.util.unit.DataSize;

/// Makes password hashes cheap, because nearly every test signs up and logs in.
@TestConfiguration(proxyBeanMethods = false)
public class CheapHashes {

    /// Enough for concurrent requests to meet in the database instead of waiting for their hashes.
    private static final int AT_ONCE_MAX = 8;

    @Bean
    @Primary
    HashingCosts cheapHashingCosts() {
        return new HashingCosts(DataSize.ofKilobytes(64), 1, AT_ONCE_MAX, Duration.ofSeconds(8));
    }
}

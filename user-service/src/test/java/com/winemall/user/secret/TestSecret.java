package com.winemall.user.secret;

import com.winemall.starter.secret.Secret;
import org.springframework.mock.env.MockEnvironment;

public final class TestSecret {

    private TestSecret() {}

    public static ServiceSecret get() {
        return new ServiceSecret(
                new ServiceSecret.SecretSettings(new Secret("a-secret-of-more-than-32-characters")),
                new MockEnvironment());
    }
}

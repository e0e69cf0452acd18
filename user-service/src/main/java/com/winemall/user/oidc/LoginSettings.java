package com.winemall.user.oidc;

import com.winemall.starter.secret.Secret;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param providers the providers by ID; `kakao` and `naver` need only a client ID and secret
@ConfigurationProperties("winemall.login")
record LoginSettings(@DefaultValue Map<String, ProviderSettings> providers) {

    /// @param issuer the issuer URL, which has the discovery document under
    ///   `/.well-known/openid-configuration`
    /// @param name the login button label
    /// @param trustEmail whether the provider's `email_verified` replaces our confirmation email
    /// @param adminKey the Kakao app's admin key, used to unlink users
    record ProviderSettings(
            @Nullable String clientId,
            @Nullable Secret clientSecret,
            @Nullable String issuer,
            @Nullable String name,
            @Nullable List<String> scopes,
            @Nullable Boolean trustEmail,
            @Nullable Secret adminKey) {}
}

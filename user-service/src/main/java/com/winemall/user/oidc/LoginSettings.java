package com.winemall.user.oidc;

import com.winemall.starter.secret.Secret;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param providers by id; `kakao` and `naver` need only a client's id and secret
@ConfigurationProperties("winemall.login")
record LoginSettings(@DefaultValue Map<String, ProviderSettings> providers) {

    /// @param issuer has the discovery document under `/.well-known/openid-configuration`
    /// @param name on the button
    /// @param trustEmail whether the provider's `email_verified` replaces our confirmation mail
    /// @param adminKey of a Kakao app, with which the shop ends the links of its members
    record ProviderSettings(
            @Nullable String clientId,
            @Nullable Secret clientSecret,
            @Nullable String issuer,
            @Nullable String name,
            @Nullable List<String> scopes,
            @Nullable Boolean trustEmail,
            @Nullable Secret adminKey) {}
}

package com.winemall.user.oidc;

import static java.util.Objects.requireNonNullElse;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.user.oidc.LoginSettings.ProviderSettings;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A provider's settings, completed with defaults for the providers that the shop knows.
///
/// @param trustEmail whether to trust the provider's email addresses; see [ProviderSettings]
/// @param adminKey the Kakao admin key; see [ProviderSettings]
public record Provider(
        String id,
        String name,
        String nameKo,
        String issuer,
        String clientId,
        Secret clientSecret,
        List<String> scopes,
        boolean trustEmail,
        @Nullable Secret adminKey) {

    private static final String ACTION =
            "See \"Login providers\" in docs/operations/installation.md";
    private static final Pattern ID = Pattern.compile("[a-z0-9]+");
    private static final Pattern ISSUER =
            Pattern.compile("https://[^?#]+|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/[^?#]*)?");

    /// @throws InvalidSettingException if a setting is missing or not safe
    static Provider of(String id, ProviderSettings settings) {
        var prefix = "winemall.login.providers." + id;
        if (!ID.matcher(id).matches()) {
            throw new InvalidSettingException(
                    prefix, "may have only small letters and digits", ACTION);
        }
        var defaults = Defaults.of(id);
        var issuer = settings.issuer() == null ? defaults.issuer() : settings.issuer();
        if (issuer == null || !ISSUER.matcher(issuer).matches()) {
            throw new InvalidSettingException(prefix + ".issuer", "is not an https URL", ACTION);
        }
        var scopes = requireNonNullElse(settings.scopes(), defaults.scopes());
        if (!scopes.contains("openid")) {
            throw new InvalidSettingException(prefix + ".scopes", "lacks openid", ACTION);
        }
        var secret = Secret.valueOf(settings.clientSecret());
        return new Provider(
                id,
                requireNonNullElse(settings.name(), defaults.name()),
                requireNonNullElse(settings.name(), defaults.nameKo()),
                issuer,
                InvalidSettingException.require(prefix + ".client-id", settings.clientId(), ACTION),
                new Secret(
                        InvalidSettingException.require(prefix + ".client-secret", secret, ACTION)),
                scopes,
                requireNonNullElse(settings.trustEmail(), defaults.trustEmail()),
                settings.adminKey());
    }

    /// Naver's guide differs from the standard: it has no nonce, the token request needs the state,
    /// and the profile is not the standard's user info. PKCE binds the code to the browser instead
    /// of the nonce.
    boolean isNaver() {
        return id.equals("naver");
    }

    boolean isKakao() {
        return id.equals("kakao");
    }

    private record Defaults(
            String name,
            String nameKo,
            @Nullable String issuer,
            List<String> scopes,
            boolean trustEmail) {

        static Defaults of(String id) {
            return switch (id) {
                case "kakao" ->
                        new Defaults(
                                "Kakao",
                                "카카오",
                                "https://kauth.kakao.com",
                                List.of("openid", "profile_nickname", "account_email"),
                                true);
                case "naver" ->
                        new Defaults(
                                "Naver", "네이버", "https://nid.naver.com", List.of("openid"), false);
                default -> new Defaults(id, id, null, List.of("openid", "profile", "email"), false);
            };
        }
    }
}

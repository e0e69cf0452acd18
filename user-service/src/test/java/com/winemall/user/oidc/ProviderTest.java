package com.winemall.user.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.starter.secret.Secret;
import com.winemall.user.oidc.LoginSettings.ProviderSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderTest {

    private static final Secret SECRET = new Secret("of-the-client");

    @Test
    void kakao_and_naver_need_only_a_client() {
        var client = new ProviderSettings("shop", SECRET, null, null, null, null, null);

        assertThat(Provider.of("kakao", client).issuer()).isEqualTo("https://kauth.kakao.com");
        assertThat(Provider.of("naver", client).issuer()).isEqualTo("https://nid.naver.com");
        assertThat(Provider.of("naver", client).toString()).doesNotContain(SECRET.value());
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"http://id.example", "http://localhost.example", "id.example"})
    void another_provider_needs_an_issuer_with_https(String issuer) {
        var settings = new ProviderSettings("shop", SECRET, issuer, null, null, null, null);

        assertThatThrownBy(() -> Provider.of("town", settings))
                .hasMessage("winemall.login.providers.town.issuer is not an https URL");
    }

    @Test
    void without_a_secret_or_the_scope_openid_the_service_does_not_start() {
        var noSecret = new ProviderSettings("shop", null, null, null, null, null, null);
        var noOpenId =
                new ProviderSettings("shop", SECRET, null, null, List.of("email"), null, null);

        assertThatThrownBy(() -> Provider.of("kakao", noSecret)).hasMessageContaining("secret");
        assertThatThrownBy(() -> Provider.of("kakao", noOpenId)).hasMessageContaining("openid");
    }
}

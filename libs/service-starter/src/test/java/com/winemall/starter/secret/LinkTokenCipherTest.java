package com.winemall.starter.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.winemall.settings.installation.ServiceKeys;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

class LinkTokenCipherTest {

    private static final String OLD = "the-old-key-of-this-test-0123456789";
    private static final String NEW = "the-new-key-of-this-test-0123456789";
    private static final Secret TOKEN = new Secret("the-token-of-a-link");

    @Test
    void a_token_can_be_opened_for_as_long_as_its_key_is_listed() {
        var sealed = with(OLD).seal(TOKEN);

        assertThat(sealed).doesNotContain(TOKEN.value());
        assertThat(with(NEW + "," + OLD).open(sealed)).isEqualTo(TOKEN);
        assertThatIllegalStateException().isThrownBy(() -> with(NEW).open(sealed));
    }

    private static LinkTokenCipher with(String keys) {
        return new LinkTokenCipher(
                new ServiceKeys(new MockEnvironment().withProperty(ServiceKeys.PROPERTY, keys)));
    }
}

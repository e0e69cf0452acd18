package com.winemall.notification.template;

import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.TestSettings;
import com.winemall.settings.installation.ShopUrl;
import java.util.Map;
import org.springframework.mock.env.MockEnvironment;

/// Links signed with the secret of [TestSettings].
public final class TestLinks {

    private TestLinks() {}

    public static UnsubscribeLinkService of(EmailSettings settings) {
        return new UnsubscribeLinkService(settings, TestSettings.SHOP, new MockEnvironment());
    }

    /// Links of a shop with this base URL.
    public static UnsubscribeLinkService at(String shop) {
        return new UnsubscribeLinkService(
                TestSettings.with(Map.of()), new ShopUrl(shop), new MockEnvironment());
    }
}

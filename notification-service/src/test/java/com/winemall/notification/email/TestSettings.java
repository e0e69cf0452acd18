package com.winemall.notification.email;

import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.sections.Merchant;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/// Settings as Spring would bind them, with those that are named and the defaults of the others.
public final class TestSettings {

    public static final String SECRET = "a secret that is long enough for a test";

    public static final Merchant MERCHANT =
            new Merchant(
                    "Test Cellar",
                    "Jane Roe",
                    "1 Test Street, Seoul",
                    "02-123-4567",
                    "shop@winemall.test",
                    "123-45-67890",
                    "2026-Seoul-0001");

    public static final ShopUrl SHOP = new ShopUrl("https://shop.winemall.test");

    public static final ShopSettings KOREAN_SHOP =
            InitialSettings.of(Map.of("winemall.shop.name", "Test Cellar")).with(MERCHANT);

    public static final ShopCurrency WON = KOREAN_SHOP.currency();

    private TestSettings() {}

    public static EmailSettings with(Map<String, String> named) {
        Map<String, String> properties = new HashMap<>();
        properties.put("winemall.email.from", "WineMall <no-reply@winemall.test>");
        properties.put("winemall.email.unsubscribe.secret", SECRET);
        properties.put("winemall.email.beyond-share-max", "1000000");
        named.forEach((name, value) -> properties.put("winemall.email." + name, value));
        return new Binder(new MapConfigurationPropertySource(properties))
                .bind("winemall.email", EmailSettings.class)
                .get();
    }
}

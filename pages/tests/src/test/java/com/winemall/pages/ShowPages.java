package com.winemall.pages;

import com.winemall.gateway.GatewayApplication;
import java.util.ArrayList;
import java.util.List;

/// Serves the pages with test data, for work on them. Takes the gateway's settings as arguments,
/// such as `--winemall.pages.directory=pages/target/classes/pages`.
final class ShowPages {

    private ShowPages() {}

    public static void main(String[] arguments) {
        var shop = new FakeShop(0);
        shop.open();
        List<String> settings = new ArrayList<>(List.of(arguments));
        shop.settings().forEach(setting -> settings.add("--" + setting));
        GatewayApplication.main(settings.toArray(String[]::new));
    }
}

package com.winemall.local.client;

import com.winemall.local.components.Components;
import com.winemall.local.components.Settings;
import java.net.URI;

/// Addresses of the local mall, and its administrator's login.
public final class Addresses {

    public static final String ADMIN_EMAIL = "admin@winemall.local";
    public static final String ADMIN_PASSWORD = "winemall-admin";

    public static final URI USER_SERVICE = URI.create("http://127.0.0.1:8081");
    public static final URI MAILBOX = URI.create("http://127.0.0.1:" + Components.MAILBOX_PORT);
    public static final URI SUPPLIER = URI.create("http://127.0.0.1:" + Components.SUPPLIER_PORT);
    public static final URI BEACON = URI.create("http://127.0.0.1:" + Components.BEACON_PORT);
    public static final URI PAYMENTS = URI.create("http://127.0.0.1:" + Components.PAYMENTS_PORT);

    /// Not 127.0.0.1: browsers keep the console's login for `localhost`.
    public static final URI FAULT_PANEL =
            URI.create("http://localhost:" + Components.FAULT_PANEL_PORT);

    private Addresses() {}

    public static URI gateway(Settings settings) {
        return URI.create("http://127.0.0.1:" + settings.port());
    }
}

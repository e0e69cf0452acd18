package com.winemall.settings.installation;

import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/// The local mall on a developer's machine, where published secrets are allowed and simulators are
/// the default.
public final class LocalMall {

    public static final String PROFILE = "local";

    private LocalMall() {}

    public static boolean isOn(Environment environment) {
        return environment.acceptsProfiles(Profiles.of(PROFILE));
    }
}

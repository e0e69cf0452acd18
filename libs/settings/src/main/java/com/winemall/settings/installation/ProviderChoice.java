package com.winemall.settings.installation;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/// Writes the chosen [Providers] into their settings, so that the adapters' conditions need no
/// defaults of their own. Outside the local mall, any simulator puts the shop into [TrialMode].
final class ProviderChoice implements EnvironmentPostProcessor {

    private static final String TRIAL = "winemall.shop.trial";

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        var providers = Providers.of(environment);
        Map<String, Object> chosen = new HashMap<>();
        chosen.put(Providers.PAYMENTS, providers.payments().name());
        chosen.put(Providers.IDENTIFICATION, providers.identification().name());
        chosen.put(Providers.EMAIL, providers.email().name());
        if (providers.hasSimulator() && !LocalMall.isOn(environment)) {
            var trial = Binder.get(environment).bind(TRIAL, Boolean.class);
            if (trial.isBound() && !trial.get()) {
                throw new InvalidSettingException(
                        TRIAL,
                        "is false, but a shop with a simulator is always a trial",
                        "Remove it, or remove SIMULATOR from %s, %s and %s"
                                .formatted(
                                        Providers.PAYMENTS,
                                        Providers.IDENTIFICATION,
                                        Providers.EMAIL));
            }
            chosen.put(TRIAL, "true");
        }
        environment.getPropertySources().addFirst(new MapPropertySource("providers", chosen));
    }
}

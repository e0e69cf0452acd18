package com.winemall.starter.settings;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides the [com.winemall.settings.CurrentSettings], and the lookup of [AmountSource]s.
@AutoConfiguration
@Import({
    AmountLookupController.class,
    GatewayPresence.class,
    SettingsReadModel.class,
    SettingsReadModelController.class,
    SettingsListener.class,
    SettingsRefreshJob.class
})
public class SettingsAutoConfiguration {}

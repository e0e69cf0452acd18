package com.winemall.simulators.ses;

import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// @param data directory of the key that signs notifications
/// @param feedbackTo subscriber of the notifications about bounces and complaints
/// @param localBar the script of the local mall's navigation bar
@ConfigurationProperties
record SesSimulatorSettings(Path data, URI feedbackTo, @Nullable Path localBar) {}

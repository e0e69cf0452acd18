/// The gateway's copy of the merchant's settings (ADR 61).
@ApplicationModule(allowedDependencies = {"routing"})
@NullMarked
package com.winemall.gateway.settings;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

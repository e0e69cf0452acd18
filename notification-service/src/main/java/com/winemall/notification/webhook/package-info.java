/// Webhooks: notifies the merchant's integrations of what has happened in the shop (ADR 90).
@ApplicationModule(allowedDependencies = {"content", "lookup", "staff"})
@NullMarked
package com.winemall.notification.webhook;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// Sheds load by priority, so that entries and payments are served when not everything can be (ADR
/// 52).
@ApplicationModule(allowedDependencies = {"authentication", "problem", "ratelimit"})
@NullMarked
package com.winemall.gateway.overload;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// Keeps a restore or a failover from reviving access that had ended (ADR 68 and 126).
@ApplicationModule(allowedDependencies = {"apikey", "domain", "email", "session", "staff"})
@NullMarked
package com.winemall.user.restore;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

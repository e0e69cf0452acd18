/// Identity and limits: who is calling, from which origin, how often and with how much. Start
/// reading at [AuthenticationFilter].
@ApplicationModule(allowedDependencies = {"routing", "server"})
@NullMarked
package com.winemall.gateway.access;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// This service's part in the audit of the shop and in its repairs.
@ApplicationModule(allowedDependencies = {"grade", "domain"})
@NullMarked
package com.winemall.user.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

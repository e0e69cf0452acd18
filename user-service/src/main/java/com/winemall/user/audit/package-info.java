/// Reports users and their bottle counts to the consistency audit, and republishes lost user
/// events.
@ApplicationModule(allowedDependencies = {"deletion", "domain", "grade"})
@NullMarked
package com.winemall.user.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

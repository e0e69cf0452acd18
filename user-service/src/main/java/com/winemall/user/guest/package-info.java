/// A guest's lifecycle after checkout: email correction, the lookup for claiming orders, and
/// deletion.
@ApplicationModule(allowedDependencies = {"deletion", "domain", "email", "session"})
@NullMarked
package com.winemall.user.guest;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// Identity verification by an agency, and the age check.
@ApplicationModule(allowedDependencies = {"consent", "domain", "secret", "session", "token"})
@NullMarked
package com.winemall.user.identity;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// Who a user is, as an agency says, and whether that person may buy wine.
@ApplicationModule(allowedDependencies = {"consent", "domain", "secret", "token"})
@NullMarked
package com.winemall.user.identity;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// The consent to marketing, and its history.
@ApplicationModule(allowedDependencies = {"domain"})
@NullMarked
package com.winemall.user.consent;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

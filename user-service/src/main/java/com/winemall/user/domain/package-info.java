/// The user, and the rules that every change of one keeps. Other services learn of changes from
/// `user.events`.
@ApplicationModule(allowedDependencies = {"password", "secret", "session"})
@NullMarked
package com.winemall.user.domain;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

/// An email is a row that is written in the transaction of its cause. This module writes, cancels,
/// finds and deletes these rows.
@ApplicationModule(allowedDependencies = {"content"})
@NullMarked
package com.winemall.notification.email;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

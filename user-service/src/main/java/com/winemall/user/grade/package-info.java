/// The grade of users, which follows from their paid orders.
@ApplicationModule(allowedDependencies = {"domain"})
@NullMarked
package com.winemall.user.grade;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

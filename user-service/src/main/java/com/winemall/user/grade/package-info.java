/// The grade of members, which follows from their paid orders.
@ApplicationModule(allowedDependencies = {"member"})
@NullMarked
package com.winemall.user.grade;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

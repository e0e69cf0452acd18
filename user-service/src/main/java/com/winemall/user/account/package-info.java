/// What users do with their own account: sign-up, profile and account deletion.
@ApplicationModule(
        allowedDependencies = {"consent", "email", "domain", "password", "secret", "session"})
@NullMarked
package com.winemall.user.account;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

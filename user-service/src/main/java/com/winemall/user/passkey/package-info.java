/// Passkeys: their public keys, their challenges, and the checks of WebAuthn.
@ApplicationModule(allowedDependencies = {"secret"})
@NullMarked
package com.winemall.user.passkey;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

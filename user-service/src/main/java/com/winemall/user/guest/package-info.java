/// What happens to a guest after the checkout: a corrected address, the offer of its orders to the
/// address's owner, and its deletion.
@ApplicationModule(allowedDependencies = {"domain", "session"})
@NullMarked
package com.winemall.user.guest;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

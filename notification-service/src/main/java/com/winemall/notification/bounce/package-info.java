/// Bounces and complaints. Amazon SES reports them through Amazon SNS; an address with a permanent
/// bounce or a complaint gets no further emails until an operator lifts its suppression.
@ApplicationModule(allowedDependencies = {"email", "sending"})
@NullMarked
package com.winemall.notification.bounce;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

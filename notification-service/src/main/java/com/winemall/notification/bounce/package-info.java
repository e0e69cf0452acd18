/// Bounces and complaints. Amazon SES reports them through Amazon SNS; an address with a permanent
/// bounce or a complaint gets no further mails until an operator lifts its suppression.
@ApplicationModule(allowedDependencies = {"mail", "sending"})
@NullMarked
package com.winemall.notification.bounce;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

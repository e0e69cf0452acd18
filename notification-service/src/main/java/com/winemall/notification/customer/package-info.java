/// Names, addresses, languages, groups and consents of customers, copied from user-service's
/// events.
@NullMarked
package com.winemall.notification.customer;

import org.jspecify.annotations.NullMarked;

/// notification-service: emails to customers and staff.
@NullMarked
package com.winemall.notification;

import org.jspecify.annotations.NullMarked;

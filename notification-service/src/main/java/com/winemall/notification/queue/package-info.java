/// Mails to customers in the queues of sales.
@NullMarked
package com.winemall.notification.queue;

import org.jspecify.annotations.NullMarked;

/// Sends mails to an SMTP server, with Spring's mail sender.
@NullMarked
package com.winemall.notification.provider.smtp;

import org.jspecify.annotations.NullMarked;

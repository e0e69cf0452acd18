/// Sends mails to an SMTP server, with Spring's mail sender.
@NullMarked
package com.winemall.notification.mail.smtp;

import org.jspecify.annotations.NullMarked;

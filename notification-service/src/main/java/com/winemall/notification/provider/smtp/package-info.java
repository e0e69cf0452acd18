/// Sends emails to an SMTP server, with Spring's `JavaMailSender`.
@NullMarked
package com.winemall.notification.provider.smtp;

import org.jspecify.annotations.NullMarked;

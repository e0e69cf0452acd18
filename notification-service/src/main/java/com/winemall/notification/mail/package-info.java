/// A mail is a row, written in the transaction of its cause, claimed when it is due, and sent
/// through Amazon SES or an SMTP server at the configured rate. The provider is never called twice
/// for a mail that it may have sent.
@NullMarked
package com.winemall.notification.mail;

import org.jspecify.annotations.NullMarked;

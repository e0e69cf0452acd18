package com.winemall.notification.content;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a text of an [EmailContent], or of a record that it holds outside a list, that is erased
/// from the stored email when its customer deletes the account. A `@Nullable` text is removed, and
/// any other becomes empty.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
@interface Personal {

    /// What replaces the text instead, if its absence would change the meaning of the email.
    String placeholder() default "";
}

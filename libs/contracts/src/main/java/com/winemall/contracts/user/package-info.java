/// Events of user-service, and the rules for email addresses.
@NullMarked
package com.winemall.contracts.user;

import org.jspecify.annotations.NullMarked;

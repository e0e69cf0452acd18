/// Age verification: rejects unverified callers where the merchant requires it.
@NullMarked
package com.winemall.starter.security.age;

import org.jspecify.annotations.NullMarked;

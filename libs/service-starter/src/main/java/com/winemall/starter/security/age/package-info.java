/// Refuses callers without a proof of age, where the merchant demands one.
@NullMarked
package com.winemall.starter.security.age;

import org.jspecify.annotations.NullMarked;

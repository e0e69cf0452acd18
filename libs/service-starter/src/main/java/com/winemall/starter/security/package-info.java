/// Authentication with JWT access tokens, verified against user-service's public keys, and
/// role-based authorisation.
@NullMarked
package com.winemall.starter.security;

import org.jspecify.annotations.NullMarked;

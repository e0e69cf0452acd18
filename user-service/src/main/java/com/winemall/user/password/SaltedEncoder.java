package com.winemall.user.password;

import org.springframework.security.crypto.password.PasswordEncoder;

/// A password encoder that also accepts the salt from its caller.
public interface SaltedEncoder extends PasswordEncoder {

    String encode(String password, byte[] salt);
}

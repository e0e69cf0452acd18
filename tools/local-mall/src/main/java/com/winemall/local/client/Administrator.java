package com.winemall.local.client;

/// The login of the local mall's administrator.
public final class Administrator {

    public static final String EMAIL = "admin@winemall.local";
    public static final String PASSWORD = "winemall-admin";

    private Administrator() {}
}

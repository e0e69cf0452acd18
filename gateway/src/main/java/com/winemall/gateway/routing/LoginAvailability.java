package com.winemall.gateway.routing;

/// Whether customers can log in and refresh their tokens through this gateway.
public interface LoginAvailability {

    boolean isAvailable();
}

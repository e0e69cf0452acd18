package com.winemall.allinone;

/// Identifies the service that a thread belongs to: new threads inherit it as their context class
/// loader, virtual threads included. It defines no classes, so that the AOT cache contains all of
/// them.
final class ServiceClassLoader extends ClassLoader {

    ServiceClassLoader(String service) {
        super(service, ServiceClassLoader.class.getClassLoader());
    }

    /// The service of the current thread, or `all-in-one` for threads that all services share.
    static String currentService() {
        var loader = Thread.currentThread().getContextClassLoader();
        while (loader != null && !(loader instanceof ServiceClassLoader)) {
            loader = loader.getParent();
        }
        return loader == null ? "all-in-one" : loader.getName();
    }
}

package com.winemall.allinone;

enum ServiceState {
    STARTING,
    READY,
    /// It runs, but its readiness probe fails, for example without its database.
    NOT_READY,
    /// Its last start failed and will be retried.
    FAILED
}

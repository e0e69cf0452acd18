package com.winemall.local.faults;

/// What an administrator can do to a process of the mall.
enum Fault {
    KILL,
    START,

    /// Its clients get no responses for 30 seconds, as behind a broken network.
    CUT_OFF,
    SLOW_SUPPLIER,
    FAST_SUPPLIER,
    DECLINE_CARDS,
    ACCEPT_CARDS
}

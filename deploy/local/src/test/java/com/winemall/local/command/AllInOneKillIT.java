package com.winemall.local.command;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/// Kills the servers and the process of all services during orders, payments and a sale event.
@Tag(OpenMall.ONE_PROCESS)
@Tag("nightly")
class AllInOneKillIT {

    @Nested
    class OrdersAndPayments extends KillsUnderLoad {}

    @Nested
    class ARush extends RushKillIT {}
}

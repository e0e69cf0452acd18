package com.winemall.wholeshop;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/// Kills the servers and the process of all services during orders, payments and a sale. `.ci/run`
/// runs the first two; the flash sale inherits the tag `nightly`.
@Tag(MallExtension.ONE_PROCESS)
class AllInOneKillIT {

    @Nested
    class OrdersAndPayments extends KillsUnderLoad {}

    @Nested
    class FlashSale extends FlashSaleKillIT {}
}

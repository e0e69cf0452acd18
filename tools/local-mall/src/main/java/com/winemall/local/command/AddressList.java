package com.winemall.local.command;

import com.winemall.local.client.Administrator;
import com.winemall.local.ports.Port;

/// What `up` and `status` print about where to find a mall.
final class AddressList {

    private AddressList() {}

    static String of(Context context) {
        var ports = context.ports();
        var shop = ports.page(Port.GATEWAY);
        return """
        shop              %s
        console           %s/console
        API               %s/docs
        mailbox           %s
        supplier          %s/production-orders
        payments          %s/ledger
        fault injection   %s
        administrator     %s / %s
        Redis server      %s
        data              %s
        """
                .formatted(
                        shop,
                        shop,
                        shop,
                        ports.page(Port.MAILBOX),
                        ports.page(Port.SUPPLIER),
                        ports.page(Port.PAYMENTS),
                        ports.page(Port.FAULTS),
                        Administrator.EMAIL,
                        Administrator.PASSWORD,
                        context.components().redisVersion(),
                        context.home().directory())
                .indent(2);
    }
}

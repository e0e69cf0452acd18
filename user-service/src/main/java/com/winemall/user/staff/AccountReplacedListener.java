package com.winemall.user.staff;

import com.winemall.user.domain.AccountReplaced;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// An invitation is sent to an address, so it follows the address to its owner's new account.
@Component
class AccountReplacedListener {

    private final JdbcClient jdbc;

    AccountReplacedListener(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @EventListener
    void moveInvitation(AccountReplaced replaced) {
        jdbc.sql(
                        """
                        update staff_invitation set customer_id = :successor
                        where customer_id = :former
                          and not exists (select from staff_invitation where customer_id = :successor)
                        """)
                .param("successor", replaced.successor().value())
                .param("former", replaced.former().value())
                .update();
    }
}

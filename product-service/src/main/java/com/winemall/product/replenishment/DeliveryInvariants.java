package com.winemall.product.replenishment;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares the supplier's deliveries with the stock ledger and with the requests.
@Configuration(proxyBeanMethods = false)
class DeliveryInvariants {

    @Bean
    Invariant deliveryIsInLedger() {
        return new Invariant(
                AuditRule.DELIVERY_IS_IN_LEDGER,
                """
                select d.product_id, d.id || ': ' || d.quantity || ' delivered, ledger '
                       || coalesce(sum(m.quantity), 0) || ', of ' || d.product_id
                from supplier_delivery d
                left join stock_movement m
                       on m.product_id = d.product_id
                      and m.kind = 'RECEIVED'
                      and m.reference = 'supplier/' || d.id
                where :all or d.product_id = any(:ids::uuid[])
                group by d.id
                having d.quantity <> coalesce(sum(m.quantity), 0)
                """);
    }

    @Bean
    Invariant deliveriesAddUp() {
        return new Invariant(
                AuditRule.DELIVERIES_ADD_UP,
                """
                select r.id, r.id || ': delivered ' || r.delivered || ', deliveries '
                       || coalesce(sum(d.quantity), 0)
                from replenishment r
                left join supplier_delivery d on d.replenishment_id = r.id
                where :all or r.id = any(:ids::uuid[]) or r.product_id = any(:ids::uuid[])
                group by r.id
                having r.delivered <> coalesce(sum(d.quantity), 0)
                """);
    }
}

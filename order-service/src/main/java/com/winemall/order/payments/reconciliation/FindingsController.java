package com.winemall.order.payments.reconciliation;

import com.winemall.contracts.OrderId;
import com.winemall.starter.audit.NamedSubject;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// order-orchestrator sends all unresolved findings after each audit, so a list that is lost is
/// replaced by the next one. The gateway has no route to this.
@RestController
class FindingsController {

    private final OrdersInDoubt inDoubt;

    FindingsController(OrdersInDoubt inDoubt) {
        this.inDoubt = inDoubt;
    }

    @PutMapping("/audit/findings")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void replace(@RequestBody List<NamedSubject> findings) {
        inDoubt.replace(
                orders(findings, it -> !it.acknowledged()),
                orders(
                        findings,
                        it -> it.acknowledged() && it.rule().equals(ProviderLedger.SENTENCE)));
    }

    private static Set<OrderId> orders(List<NamedSubject> findings, Predicate<NamedSubject> which) {
        return findings.stream()
                .filter(which)
                .map(it -> new OrderId(it.id()))
                .collect(Collectors.toSet());
    }
}

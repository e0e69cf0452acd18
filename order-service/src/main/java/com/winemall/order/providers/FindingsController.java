package com.winemall.order.providers;

import com.winemall.audit.order.OrderFindings;
import com.winemall.audit.order.OrderFindingsApi;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class FindingsController implements OrderFindingsApi {

    private final OrderInDoubtService inDoubt;

    FindingsController(OrderInDoubtService inDoubt) {
        this.inDoubt = inDoubt;
    }

    @RolesAllowed({"ADMIN", "AUDITOR"})
    @Override
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void replace(OrderFindings orderFindings) {
        inDoubt.replace(orderFindings);
    }
}

package com.winemall.order.sales.web;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.entry.EnterBallotHandler;
import com.winemall.starter.web.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff exclude entries of a ballot until its list closes.
@Tag(name = "Event")
@RestController
@RequestMapping("/api/events/{id}/exclusions/{customerId}")
class ExclusionController {

    private final KnownSales known;
    private final BallotRequests requests;
    private final EnterBallotHandler entries;

    ExclusionController(KnownSales known, BallotRequests requests, EnterBallotHandler entries) {
        this.known = known;
        this.requests = requests;
        this.entries = entries;
    }

    @Operation(summary = "Exclude an entry from a ballot")
    @PutMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void exclude(Caller caller, @PathVariable UUID id, @PathVariable UUID customerId) {
        set(caller, id, new CustomerId(customerId), true);
    }

    @Operation(summary = "Take the exclusion of an entry back")
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void readmit(Caller caller, @PathVariable UUID id, @PathVariable UUID customerId) {
        set(caller, id, new CustomerId(customerId), false);
    }

    private void set(Caller caller, UUID id, CustomerId customer, boolean isExcluded) {
        var ballot = known.get(id);
        var entry = requests.stored(ballot, customer);
        entries.setExcluded(ballot.id(), entry.customerId(), isExcluded, caller.name())
                .ifPresent(why -> requests.refuse(ballot, why));
    }
}

package com.winemall.user.deletion;

import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.SaleLookupApi;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserNotFoundException;
import com.winemall.user.domain.UserRepository;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.client.RestClientException;

/// Deletes a customer's account on their behalf, unless they take part in a running sale. A
/// deletion removes the customer's entries and cancels their orders, so staff could otherwise use
/// it to remove a rival (ADR 92).
@Component
class EraseCustomerHandler {

    private static final Logger log = LoggerFactory.getLogger(EraseCustomerHandler.class);

    private final UserRepository users;
    private final DeleteAccountHandler deleteAccount;
    private final ServiceClientFactory clients;
    private final TransactionOperations transaction;

    EraseCustomerHandler(
            UserRepository users,
            DeleteAccountHandler deleteAccount,
            ServiceClientFactory clients,
            TransactionOperations transaction) {
        this.users = users;
        this.deleteAccount = deleteAccount;
        this.clients = clients;
        this.transaction = transaction;
    }

    /// Calls order-service before the transaction, so that no database connection is held
    /// meanwhile.
    ///
    /// @throws ProblemException `NOT_FOUND`, `ACCOUNT_OF_STAFF`, `CUSTOMER_IN_SALE` or
    ///   `SERVICE_UNAVAILABLE`
    void handle(UUID id) {
        var sales = runningSalesOf(id);
        if (!sales.isEmpty()) {
            throw new ProblemException(
                    UserProblem.CUSTOMER_IN_SALE, "Retry after these sales have closed: " + sales);
        }
        transaction.executeWithoutResult(_ -> deleteAccount.deleteAndConfirm(lockedCustomer(id)));
    }

    private List<UUID> runningSalesOf(UUID id) {
        try {
            return clients.withServiceKey(SaleLookupApi.class, ShopService.ORDERS)
                    .runningSalesOf(id);
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("customerId", id)
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("lookup of running sales failed");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "order-service is unavailable, so the account was not deleted; retry later");
        }
    }

    private User lockedCustomer(UUID id) {
        var user = users.findLockedById(id).orElseThrow(() -> new UserNotFoundException(id));
        if (user.role() != Role.CUSTOMER) {
            throw new ProblemException(
                    UserProblem.ACCOUNT_OF_STAFF, "Remove the account's staff role first");
        }
        return user;
    }
}

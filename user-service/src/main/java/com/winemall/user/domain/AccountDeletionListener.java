package com.winemall.user.domain;

import com.winemall.contracts.CustomerId;

/// Lets other features act on a user's rows, in the transaction that is about to delete them.
public interface AccountDeletionListener {

    void beforeDeletion(CustomerId user);
}

package com.winemall.user.member;

import com.winemall.contracts.CustomerId;

/// Lets other features act on a member's rows, in the transaction that is about to delete them.
public interface AccountDeletionListener {

    void leaving(CustomerId member);
}

package com.winemall.user.domain;

import com.winemall.contracts.CustomerId;

/// An in-process event: the owner of an address took it from an unconfirmed account. Listeners run
/// in the same transaction.
public record AccountReplaced(CustomerId former, CustomerId successor) {}

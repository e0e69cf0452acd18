package com.winemall.user.domain;

import com.winemall.contracts.CustomerId;

/// An in-process event: the owner of an address got a new account in place of an unconfirmed one.
/// Listeners run in the same transaction.
public record AccountReplaced(CustomerId former, CustomerId successor) {}

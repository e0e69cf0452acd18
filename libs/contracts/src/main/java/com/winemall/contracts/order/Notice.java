package com.winemall.contracts.order;

import com.winemall.contracts.Message;

/// An event of a sale about which customers get an email.
public sealed interface Notice extends Message permits SaleNotice, WaitlistJoined {}

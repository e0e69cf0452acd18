/// Decides which actions an order allows. The rules that guard requests and the `actions` of an
/// order's response both ask [com.winemall.order.orders.core.actions.ActionRules], so they cannot
/// differ (ADR 127).
@NamedInterface("core.actions")
@NullMarked
package com.winemall.order.orders.core.actions;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

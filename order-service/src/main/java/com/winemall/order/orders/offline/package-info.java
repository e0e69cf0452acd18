/// Payments at pick-up or by transfer (ADR 87): the choice, recorded money and reinstatement.
@NamedInterface("offline")
@NullMarked
package com.winemall.order.orders.offline;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

/// The parts that the services take in holding and repairing an order, which order-orchestrator
/// leads (ADR 69). The gateway has no route to these calls, and each of them can be repeated.
@NullMarked
package com.winemall.audit.order;

import org.jspecify.annotations.NullMarked;

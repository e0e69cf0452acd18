/// The internal APIs for holding and repairing orders, coordinated by order-orchestrator (ADR 15).
/// The gateway does not route to these endpoints, and all of them are idempotent.
@NullMarked
package com.winemall.audit.order;

import org.jspecify.annotations.NullMarked;

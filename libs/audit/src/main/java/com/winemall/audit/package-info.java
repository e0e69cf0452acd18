/// The consistency audit's rules, and each service's checks. Start reading at [AuditRule].
/// order-orchestrator audits the whole shop and keeps the findings.
@NullMarked
package com.winemall.audit;

import org.jspecify.annotations.NullMarked;

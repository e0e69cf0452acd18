/// The rules of the audit, and each service's part in checking them and in repairs. Start reading
/// at [AuditRule]. order-orchestrator audits the whole shop and keeps the findings.
@NullMarked
package com.winemall.audit;

import org.jspecify.annotations.NullMarked;

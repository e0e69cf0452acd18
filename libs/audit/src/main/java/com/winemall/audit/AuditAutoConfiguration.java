package com.winemall.audit;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Serves a service's [Invariant], [Comparison] and [AuditFacts] beans to administrators and to the
/// shop-wide audit.
@AutoConfiguration
@Import({AuditController.class, AuditQueryRunner.class, CheckRunner.class})
public class AuditAutoConfiguration {}

package com.winemall.orchestrator.audit.rules;

import com.winemall.starter.clients.ShopService;

/// A list that a service offers to the audit, ordered by id.
///
/// @param name the name of the service's `AuditFacts`
public record FactList(ShopService service, String name) {}

/// The facts that each service reports to the audit, and the rules that compare them.
@NullMarked
package com.winemall.orchestrator.audit.rules;

import org.jspecify.annotations.NullMarked;

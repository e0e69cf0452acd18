/// Where the orchestrator reaches all services, to collect what each keeps for operators.
@NullMarked
package com.winemall.orchestrator.services;

import org.jspecify.annotations.NullMarked;

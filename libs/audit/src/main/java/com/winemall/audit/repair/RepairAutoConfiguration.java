package com.winemall.audit.repair;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Serves a service's [Repair] and [Resync] beans to administrators.
@AutoConfiguration
@Import({RepairController.class, RepairService.class})
public class RepairAutoConfiguration {}

package com.winemall.simulators.supplier;

import com.winemall.simulators.web.FaultInjector;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// The supplier that stock is replenished from.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {SupplierSimulator.class, FaultInjector.class})
public class SupplierSimulator {}
